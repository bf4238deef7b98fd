import { Refusal } from '../zone/refusal';
import { FOR_LARGE_FILES, USE_MESH } from './advice';

type Message = [cause: string, remedy: string];

const COPY_AGAIN = 'Copy the whole link again, or ask the sender to send it once more.';
const OPEN_ELSEWHERE = 'You can save it and open it in another app.';
const CUT_OFF: Message = ['This link is cut off', COPY_AGAIN];
const MISTYPED: Message = ['This link contains a wrong character', COPY_AGAIN];
const ALTERED: Message = ['The data is damaged or was altered', 'It does not match what the sender shared, so this page did not use it. Please tell the sender.'];
const BROWSER_FAILED: Message = ['Something went wrong in this browser', `Check that this device has free space, and try again. ${USE_MESH}`];

const MESSAGES: Record<string, Message | undefined> = {
  'not-a-link': ['This address has no key', 'The part after the # sign is missing. Open the whole link that you were sent.'],
  'cut-off': CUT_OFF,
  'bad-parameter': CUT_OFF,
  'mistyped': MISTYPED,
  'wrong-key': MISTYPED,
  'bad-path': ['A file name is not valid', 'Check that you have the whole link. If you do, ask the sender to share the files again.'],
  'unknown-version': ['This link needs newer software', 'Ask the operator of this server to update it.'],
  'unknown': ['This server does not know this link', 'The sender has not made it available to browsers, or the operator has removed it. Ask the sender for a new link.'],
  'expired': ['This link has expired', 'Ask the sender to share the files again.'],
  'withdrawn': ['The sender has withdrawn this link', 'If you still need the files, ask the sender for a new link.'],
  'outdated': ['This server has only an older version of these files', 'The new version may still be on its way. Try again later.'],
  'superseded': ['This server does not have the newest version of these files', `Try again later, or tell the sender. ${USE_MESH}`],
  'future-head': ['This link is dated in the future', 'Check that the date on this device is correct, and reload the page.'],
  'not-held': ['This server does not have these files at the moment', 'The sender may have updated them. Reload the page, or try again later.'],
  'budget-spent': ['The sender’s traffic for this month is used up', `Tell the sender, who can ask the operator of this server for more. ${USE_MESH}`],
  'unreachable': ['The server does not answer', 'Check your internet connection, and reload the page.'],
  'no-files': ['This link has no files', 'It contains only names, which a browser cannot open without a Sovereign Mesh node.'],
  'no-such-file': ['There is no such file', 'The link may be cut off, or the sender may have removed the file.'],
  'insecure': ['This page needs a secure connection', 'Change the start of the link from http to https, and open it again.'],
  'too-large': ['This download is too large for this browser', FOR_LARGE_FILES],
  'too-many-files': ['This folder has too many files for one ZIP', `Save its subfolders one by one. ${USE_MESH}`],
  'interrupted': ['The browser has stopped the download', 'Allow downloads from this site, try again, and stay on this page until the download has finished.'],
  'large-picture': ['This picture is too large to show here', OPEN_ELSEWHERE],
  'unreadable-picture': ['This browser cannot show this picture', `Its format is not supported, or the file is damaged. ${OPEN_ELSEWHERE}`],
};

export const explain = (error: unknown) => error instanceof Refusal ? MESSAGES[error.code] ?? ALTERED : BROWSER_FAILED;

export const isCancellation = (error: unknown) => error instanceof DOMException && error.name === 'AbortError';

export function FailureView({ error, top }: { error: unknown; top?: string }) {
  const [cause, remedy] = explain(error);
  return <div class="card notice" role="alert"><h1>{cause}</h1><p>{remedy}</p>{top && <a href={top}>Show all files</a>}</div>;
}

export const FailureNote = ({ error }: { error: unknown }) => <p class="note bad" role="alert">{explain(error).join('. ')}</p>;
