import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Files } from '../zone/files';
import type { Link } from '../zone/link';
import type { Entry } from '../zone/pages';
import { nameOf } from '../zone/paths';
import { FailureNote } from './failure';
import { Heading, showHeading } from './heading';
import { Icon } from './icon';
import { Jump, Listing, summaryOf } from './listing';
import { inNaturalOrder } from './order';
import type { ViewProps } from './props';
import { useTask } from './task';
import { isVisual } from './types';
import { Viewer } from './viewer';
import type { Place } from './visit';

/** A folder that is too large to be listed whole is shown in pages of this many entries. */
const PAGE_ENTRIES = 120;

/** Shows a folder, and the viewer on top of it while one of its pictures is `viewed`. */
export function FolderView({ folder, bytes, viewed, ...props }: ViewProps & { folder: Entry; bytes: number; viewed?: Entry }) {
  const { visit, link } = props;
  const place = visit.placeOf(folder.path);
  const [starts, setStarts] = useState(place.starts);
  const { entries, next, complete, error } = useEntries(visit.files, folder.path, starts);
  const isPaged = next !== undefined || starts.length > 0;
  const isCovered = viewed !== undefined;
  // A download redraws this view several times a second, which must not redraw thousands of entries.
  const listing = useMemo(() => <Listing visit={visit} link={link} entries={entries} paused={isCovered} />, [entries, isCovered]);
  const slides = useMemo(() => entries.filter(isVisual), [entries]);
  usePlace(place, link, complete && !isCovered);

  // After a link to a picture, the history has no entry for the folder, and going back would leave the page.
  const wasShown = useRef(false);
  wasShown.current ||= !isCovered;
  const closeViewer = () => wasShown.current ? history.back() : dispatchEvent(new Event('popstate'));

  function go(to: string[]) {
    Object.assign(place, { starts: to, scrollY: 0, opened: undefined });
    setStarts(to);
    showHeading();
  }

  return <>
    <div class="page">
      <Heading {...props} entry={folder} bytes={bytes} summary={complete && !isPaged ? summaryOf(entries, slides) : ''} />
      {isPaged && <Jump to={name => go(name ? [name] : [])} />}
      {listing}
      {error ? <FailureNote error={error} /> : !complete && <p class="notice" role="status">Loading the list of files…</p>}
      {complete && !entries.length && <p class="card notice">{isPaged ? 'No file in this folder comes after that name.' : 'This folder is empty.'}</p>}
      <div class="steps">
        {starts.length > 0 && <button onClick={() => go(starts.slice(0, -1))}><Icon name="back" />{starts.length > 1 ? 'Previous' : 'First'} page</button>}
        {next && <button class="next" onClick={() => go([...starts, nameOf(next.path)])}>Next page<Icon name="forward" /></button>}
      </div>
    </div>
    {viewed && complete && (
      <Viewer key={viewed.path} {...props} slides={slides.some(it => it.path === viewed.path) ? slides : [viewed]} first={viewed} onClose={closeViewer} />
    )}
  </>;
}

function useEntries(files: Files, folder: string, starts: string[]) {
  const [partial, setPartial] = useState<Entry[]>([]);
  const { value, error } = useTask(async (signal): Promise<{ entries: Entry[]; next?: Entry }> => {
    setPartial([]);
    const whole = await files.listWhole(folder, signal);
    if (whole) return { entries: inNaturalOrder(whole) };
    const found: Entry[] = [];
    for await (const entry of files.list(folder, starts.at(-1) ?? '', signal)) {
      if (found.length === PAGE_ENTRIES) return { entries: inNaturalOrder(found), next: entry };
      found.push(entry);
      // Rows appear while a further page of the index is on its way.
      if (entry.kind === 'folder') setTimeout(() => signal.aborted || setPartial(inNaturalOrder(found)));
    }
    return { entries: inNaturalOrder(found) };
  }, [starts]);
  return { entries: partial, ...value, complete: value !== undefined, error };
}

/** Returns to the remembered position when the listing appears, and moves on only if the entry that was seen last is off the screen. */
function usePlace(place: Place, link: Link, isShown: boolean) {
  useLayoutEffect(() => {
    if (!isShown) return undefined;
    if (place.scrollY) scrollTo(0, place.scrollY);
    const opened = place.opened && document.querySelector<HTMLElement>(`li a[href="${CSS.escape(link.to(place.opened))}"]`);
    if (opened) {
      const { top, bottom } = opened.getBoundingClientRect();
      if (bottom <= 0 || top >= innerHeight) opened.scrollIntoView({ block: 'center' });
      opened.focus({ preventScroll: true });
    }
    const remember = () => { place.scrollY = scrollY; };
    addEventListener('scroll', remember);
    return () => removeEventListener('scroll', remember);
  }, [isShown]);
}
