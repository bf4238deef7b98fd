import { useState } from 'preact/hooks';
import { loadPicture } from '../pictures/picture';
import { collect, MAX_MEMORY_BYTES, urlOf } from '../save/blobs';
import { offerMedia } from '../save/media';
import { startWorker } from '../save/streams';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { FailureNote, isCancellation } from './failure';
import { size, title } from './format';
import { Icon } from './icon';
import { useTask } from './task';
import { typeOf } from './types';

const MAX_TEXT_BYTES = 200_000;

interface Props { files: Files; file: Entry }

export function Preview(props: Props) {
  const { family } = typeOf(props.file.path);
  if (!props.file.size) return <NotShown>This file is empty.</NotShown>;
  if (family === 'text') return <Text {...props} />;
  if (family === 'image') return <Picture {...props} />;
  return family === 'video' || family === 'audio' ? <Player {...props} Tag={family} /> : <NotShown />;
}

const NotShown = ({ children = 'This kind of file is not shown here. If you trust the sender, save it and open it in another app.' }: { children?: string }) =>
  <div class="card notice"><Icon name="file" /><p>{children}</p></div>;

const Pending = ({ error }: { error: unknown }) => error ? <FailureNote error={error} /> : <p class="card notice" role="status">Loading…</p>;

const load = ({ files, file }: Props, signal: AbortSignal, maxBytes = Infinity) =>
  collect(files.read(file.start, Math.min(file.size, maxBytes), signal), typeOf(file.path).type);

function Text(props: Props) {
  const { value: text, error } = useTask(async signal => (await load(props, signal, MAX_TEXT_BYTES)).text(), []);
  if (text === undefined) return <Pending error={error} />;
  if (text.includes('\0')) return <NotShown />;
  return <>
    {props.file.size > MAX_TEXT_BYTES && <p class="note">Only the first {size(MAX_TEXT_BYTES)} are shown. Save the file to read the rest.</p>}
    <pre class="card">{text}</pre>
  </>;
}

function Picture({ files, file }: Props) {
  const { value: url, error } = useTask(async signal => urlOf((await loadPicture(files, file, typeOf(file.path).type, signal)).blob, signal), []);
  return url ? <img src={url} alt={title(file.path)} /> : <Pending error={error} />;
}

function Player({ files, file, Tag }: Props & { Tag: 'video' | 'audio' }) {
  const [unreadable, setUnreadable] = useState(false);
  const [failure, setFailure] = useState<unknown>();
  const { value: url, error } = useTask(async signal => {
    if (await startWorker()) return offerMedia(files, file, typeOf(file.path).type, signal, it => isCancellation(it) || setFailure(it));
    return file.size <= MAX_MEMORY_BYTES ? urlOf(await load({ files, file }, signal), signal) : null;
  }, []);
  if (failure || url === undefined) return <Pending error={failure ?? error} />;
  if (url === null) return <NotShown>{`This browser cannot play files larger than ${size(MAX_MEMORY_BYTES)} on this page.`}</NotShown>;
  if (unreadable) return <NotShown>This browser cannot play this file. You can save it and open it in another app.</NotShown>;
  return <Tag src={url} controls playsInline preload="metadata" controlsList="nodownload" aria-label={title(file.path)} onError={() => setUnreadable(true)} />;
}
