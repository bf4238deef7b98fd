import type { Share } from '../mirror/share';
import { exceededLimit } from '../save/save';
import type { Files } from '../zone/files';
import type { Link } from '../zone/link';
import { parentOf } from '../zone/paths';
import { check } from '../zone/refusal';
import type { Download } from './download';
import { FailureView } from './failure';
import { day, size, title } from './format';
import { Icon } from './icon';
import { Listing } from './listing';
import { Preview } from './preview';
import { useTask } from './task';

export const Opening = () => <p class="notice" role="status">Opening…</p>;

/** Keyboards and screen readers go on from the heading of each new view. */
const focus = (heading: HTMLElement | null) => queueMicrotask(() => heading?.focus());

/** The file or folder that the link's path names. */
export function EntryView({ share: { files, expiresAtMillis }, link, download }: { share: Share; link: Link; download: Download }) {
  const { value, error } = useTask(async signal => {
    const entry = await files.find(link.path, signal);
    check(entry, 'no-such-file');
    return { entry, bytes: entry.kind === 'folder' ? await files.sizeOf(entry, signal) : entry.size };
  }, []);
  const { value: limit } = useTask(() => exceededLimit(value?.bytes ?? 0), [value]);
  if (error) return <FailureView error={error} top={link.path && link.to('')} />;
  if (!value) return <Opening />;

  const { entry, bytes } = value;
  const isFolder = entry.kind === 'folder';
  const parent = parentOf(entry.path);
  return <>
    {entry.path && !files.root.singleFile && <a class="up" href={link.to(parent)}><Icon name="back" /><bdi>{title(parent)}</bdi></a>}
    <div class="heading">
      <div>
        <h1 tabIndex={-1} ref={focus}><bdi>{title(entry.path)}</bdi></h1>
        <p class="quiet">{size(bytes)} · until {day(expiresAtMillis)}</p>
      </div>
      <button class="primary" disabled={limit !== undefined || download.running} onClick={() => download.start(files, entry)}>
        <Icon name="download" />{isFolder ? 'Save as ZIP' : 'Save'}
      </button>
    </div>
    {limit !== undefined && (
      <p class="note" role="status">
        This browser can save at most {size(limit)} at a time. {isFolder ? 'Save fewer files, or open' : 'Open'} the link
        outside private mode, in another browser, or with <code>mesh get</code>.
      </p>
    )}
    {isFolder ? <Listing files={files} link={link} /> : <><Preview files={files} file={entry} /><Neighbours files={files} link={link} /></>}
  </>;
}

function Neighbours({ files, link }: { files: Files; link: Link }) {
  const { value: [previous, next] = [] } = useTask(async signal => link.path ? files.neighbours(link.path, signal) : [], []);
  return (
    <div class="steps">
      {previous && <a class="button" href={link.to(previous)}><Icon name="back" />Previous</a>}
      {next && <a class="button next" href={link.to(next)}>Next<Icon name="forward" /></a>}
    </div>
  );
}
