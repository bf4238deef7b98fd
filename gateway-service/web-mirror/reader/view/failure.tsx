import { Refusal } from '../zone/refusal';

type Message = [cause: string, remedy: string];

const COPY_AGAIN = 'Copy all of it again, or ask the sender to send it once more.';
const USE_MESH = 'The command mesh get takes the same link.';
const CUT_OFF: Message = ['This link is cut off', COPY_AGAIN];
const MISTYPED: Message = ['This link has a wrong character', COPY_AGAIN];
const ALTERED: Message = ['The data is damaged or was altered', 'It failed verification and was not used. Tell the sender.'];
const BROWSER_FAILED: Message = ['This browser could not go on', `Check its free space, or try another. ${USE_MESH}`];

const MESSAGES: Record<string, Message | undefined> = {
  'not-a-link': ['This address has no key', 'A link to shared files goes on after a # sign. Open the whole link that you were sent.'],
  'cut-off': CUT_OFF,
  'bad-parameter': CUT_OFF,
  'mistyped': MISTYPED,
  'wrong-key': MISTYPED,
  'bad-path': ['A file name is not valid', 'If the link is complete, ask the sender to share the files again.'],
  'unknown-version': ['This link is of a newer kind', 'Ask the operator of this server to update it.'],
  'unknown': ['This server does not know this link', 'It is not shared for browsers here, or the operator has removed it. Ask the sender.'],
  'expired': ['This link has expired', 'Ask the sender to share the files again.'],
  'withdrawn': ['The sender has withdrawn this link', 'Ask the sender if you still need the files.'],
  'outdated': ['This server has only an older version', 'Try again later.'],
  'superseded': ['This link has a newer version that this server does not have', `Try again later, or tell the sender. ${USE_MESH}`],
  'future-head': ['This link is dated in the future', 'Check the date on this device.'],
  'not-held': ['This server does not have these files now', 'They may have been updated. Reload the page, or try again later.'],
  'budget-spent': ['The sender’s traffic for this month is used up', `The operator of this server can allow more. ${USE_MESH}`],
  'unreachable': ['The server does not answer', 'Check your connection, and reload the page.'],
  'no-files': ['This link has no files', 'It holds only names, which need a mesh node.'],
  'no-such-file': ['There is no such file', 'The link may be cut off, or the sender has removed the file.'],
  'insecure': ['This page needs https', 'Browsers decrypt only on a secure connection. Open the link with https at its start.'],
  'too-large': ['This is too large for this browser', `Try another, outside private mode. ${USE_MESH}`],
  'too-many-files': ['This folder has too many files for a ZIP', `Save its subfolders one by one. ${USE_MESH}`],
  'interrupted': ['The browser has stopped the transfer', 'Keep this page in front, allow its downloads, and try again.'],
};

export const explain = (error: unknown) => error instanceof Refusal ? MESSAGES[error.code] ?? ALTERED : BROWSER_FAILED;

export const isCancellation = (error: unknown) => error instanceof DOMException && error.name === 'AbortError';

export function FailureView({ error, top }: { error: unknown; top?: string }) {
  const [cause, remedy] = explain(error);
  return <div class="card notice" role="alert"><h1>{cause}</h1><p>{remedy}</p>{top && <a href={top}>Show all files</a>}</div>;
}

export const FailureNote = ({ error }: { error: unknown }) => <p class="note bad" role="alert">{explain(error).join('. ')}</p>;
