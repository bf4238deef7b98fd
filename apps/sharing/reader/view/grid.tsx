import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Thumbnails } from '../pictures/thumbnails';
import { urlOf } from '../save/blobs';
import type { Link } from '../zone/link';
import type { Entry } from '../zone/pages';
import { sleep } from '../zone/promises';
import { FailureNote } from './failure';
import { title } from './format';
import { Icon } from './icon';
import { useTask } from './task';
import { typeOf } from './types';

/** Nothing is fetched for a tile that flies past in less time. */
const SETTLE_MILLIS = 80;
const MAX_ASPECT = 4;

interface Props { thumbnails: Thumbnails; link: Link; entries: Entry[]; paused: boolean }

/** Only the tiles on the screen have content, so neither traffic nor memory grows with the size of the folder. */
export function Grid({ thumbnails, link, entries, paused }: Props) {
  const [failure, setFailure] = useState<unknown>();
  const watch = useMemo(screenWatcher, []);
  return <>
    {failure && <FailureNote error={failure} />}
    <ul class="grid" onKeyDown={moveFocus}>
      {entries.map(file => <Tile key={file.path} href={link.to(file.path)} {...{ file, thumbnails, paused, watch }} onFailure={setFailure} />)}
    </ul>
  </>;
}

/** All tiles share one observer. Each call of the result returns the function that ends that watch. */
function screenWatcher() {
  const listeners = new WeakMap<Element, (onScreen: boolean) => void>();
  const observer = new IntersectionObserver(changes => changes.forEach(it => listeners.get(it.target)?.(it.isIntersecting)));
  return (element: Element, listener: (onScreen: boolean) => void) => {
    listeners.set(element, listener);
    observer.observe(element);
    return () => observer.unobserve(element);
  };
}

interface ContentProps { file: Entry; thumbnails: Thumbnails; onFailure(error: unknown): void }

function Tile({ href, paused, watch, ...props }: ContentProps & { href: string; paused: boolean; watch: ReturnType<typeof screenWatcher> }) {
  const element = useRef<HTMLLIElement>(null);
  const [onScreen, setOnScreen] = useState(false);
  useLayoutEffect(() => element.current ? watch(element.current, setOnScreen) : undefined, []);
  const name = title(props.file.path);
  const hasContent = onScreen && (!paused || props.thumbnails.has(props.file));
  return <li ref={element}><a href={href} aria-label={name} title={name}>{hasContent && <Thumbnail {...props} />}</a></li>;
}

function Thumbnail({ file, thumbnails, onFailure }: ContentProps) {
  const { type, family } = typeOf(file.path);
  const { value, error } = useTask(async signal => {
    if (family !== 'image') return null;
    if (!thumbnails.has(file) && scrollY > 0) await sleep(SETTLE_MILLIS);
    const picture = await thumbnails.get(file, type, signal);
    return picture && { url: urlOf(picture.blob, signal), aspect: picture.width / picture.height };
  }, []);
  useLayoutEffect(() => error ? onFailure(error) : undefined, [error]);
  if (value === null || error) return <><Icon name={family} /><bdi>{title(file.path)}</bdi></>;
  // The image has the shape of the photo and overflows the tile, which cuts off the black bars of a camera's preview.
  const side = (ratio: number) => `${100 * Math.min(MAX_ASPECT, Math.max(1, ratio))}%`;
  return value ? <img src={value.url} alt="" style={{ width: side(value.aspect), height: side(1 / value.aspect) }} /> : null;
}

function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }) {
  const columns = getComputedStyle(event.currentTarget).gridTemplateColumns.split(' ').length;
  const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
  if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
  const tiles = [...event.currentTarget.querySelectorAll('a')];
  const target = tiles[tiles.findIndex(it => it === event.target) + step];
  if (!target) return;
  event.preventDefault();
  target.focus();
}
