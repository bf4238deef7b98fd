import { useRef } from 'preact/hooks';
import type { Files } from '../zone/files';
import { parentOf } from '../zone/paths';
import { check } from '../zone/refusal';
import { FailureView } from './failure';
import { FolderView } from './folder';
import { Heading } from './heading';
import { Icon } from './icon';
import { inNaturalOrder } from './order';
import { Preview } from './preview';
import type { ViewProps } from './props';
import { useTask } from './task';
import { isVisual } from './types';

export const Opening = () => <p class="notice" role="status">Opening the link…</p>;

/** A picture or video is viewed on top of its folder. */
async function resolve(files: Files, path: string, signal: AbortSignal) {
  const found = await files.find(path, signal);
  const viewed = found && isVisual(found) && !files.root.singleFile ? found : undefined;
  const entry = viewed ? await files.find(parentOf(path), signal) : found;
  check(entry, 'no-such-file');
  return { entry, viewed, bytes: entry.kind === 'folder' ? await files.sizeOf(entry, signal) : entry.size };
}

/** The file or folder that the link's path names. */
export function EntryView(props: ViewProps) {
  const { visit: { files }, link } = props;
  const { value, error } = useTask(signal => resolve(files, link.path, signal), [link.path]);
  // The previous view stays until the next one is known, so a folder is not rebuilt when its viewer opens or closes.
  const shown = useRef(value);
  if (value || error) shown.current = value;
  if (error) return <FailureView error={error} top={link.path && link.to('')} />;
  if (!shown.current) return <Opening />;

  const { entry, viewed, bytes } = shown.current;
  if (entry.kind === 'folder') return <FolderView key={entry.path} {...props} folder={entry} bytes={bytes} viewed={viewed} />;
  return (
    <div class="page" key={entry.path}>
      <Heading {...props} entry={entry} bytes={bytes} steps={<Neighbours {...props} path={entry.path} />} />
      <Preview files={files} file={entry} />
    </div>
  );
}

/** The buttons stand above the file, so that they stay in place from one file to the next. */
function Neighbours({ visit: { files }, link, path }: ViewProps & { path: string }) {
  const { value: [previous, next] = [] } = useTask(async signal => {
    const all = await files.listWhole(parentOf(path), signal);
    if (!all) return files.neighbours(path, signal);
    const paths = inNaturalOrder(all.filter(it => it.kind !== 'folder' && !isVisual(it))).map(it => it.path);
    return [-1, 1].map(step => paths[paths.indexOf(path) + step]);
  }, []);
  return <>
    {previous && <a class="button" aria-label="Previous file" title="Previous file" href={link.to(previous)}><Icon name="back" /></a>}
    {next && <a class="button next" aria-label="Next file" title="Next file" href={link.to(next)}><Icon name="forward" /></a>}
  </>;
}
