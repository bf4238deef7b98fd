import type PhotoSwipe from 'photoswipe';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { loadPicture, type Picture } from '../pictures/picture';
import { urlOf } from '../save/blobs';
import type { Entry } from '../zone/pages';
import { sleep } from '../zone/promises';
import { FailureNote } from './failure';
import { title } from './format';
import { Icon } from './icon';
import { Preview } from './preview';
import { useTask } from './task';
import { typeOf } from './types';
import type { Visit } from './visit';

/** A picture that the visitor passes in less time is not fetched. */
const SETTLE_MILLIS = 120;

export type Slide = NonNullable<PhotoSwipe['currSlide']>;

interface Props {
  visit: Visit;
  file: Entry;
  slide: Slide;
  /** A slide that is only nearby keeps what it has, and fetches no more than its thumbnail. */
  role: 'current' | 'next' | 'nearby';
  /** Is called when the current slide needs the line no longer. */
  onLoaded(index: number): void;
}

export const SlideContent = (props: Props) => typeOf(props.file.path).family === 'image' ? <PictureSlide {...props} /> : <VideoSlide {...props} />;

function VideoSlide({ visit, file, slide, role, onLoaded }: Props) {
  useLayoutEffect(() => role === 'current' ? onLoaded(slide.index) : undefined, [role]);
  return <div class="stage">{role === 'current' ? <Preview files={visit.files} file={file} /> : <Icon name="video" />}</div>;
}

/** The thumbnail stands in until the picture has arrived. */
function PictureSlide({ visit, file, slide, role, onLoaded }: Props) {
  const { type } = typeOf(file.path);
  const withUrl = (picture: Picture | null | undefined, signal: AbortSignal) => picture && { ...picture, url: urlOf(picture.blob, signal) };
  const isLoaded = useRef(false);
  const isWanted = role !== 'nearby' || isLoaded.current;
  const { value: thumbnail } = useTask(async signal => withUrl(await visit.thumbnails.quick(file, type, signal), signal), []);
  const { value: picture, error } = useTask(async signal => {
    if (!isWanted) return null;
    if (!slide.isFirstSlide) await sleep(SETTLE_MILLIS);
    return withUrl(await loadPicture(visit.files, file, type, signal), signal);
  }, [isWanted]);
  isLoaded.current = Boolean(picture || error);
  useLayoutEffect(() => role === 'current' && isLoaded.current ? onLoaded(slide.index) : undefined, [role, isLoaded.current]);

  // A slide without a size fills the screen and cannot be zoomed.
  const { width = 0, height = 0 } = (error ? null : picture ?? thumbnail) ?? {};
  useLayoutEffect(() => Object.assign(slide, { width, height }).resize(), [width, height, slide]);

  if (error) return <div class="stage">{thumbnail && <img src={thumbnail.url} alt="" />}<FailureNote error={error} /></div>;
  return <>
    {thumbnail && <img class="pswp__img" src={thumbnail.url} alt="" />}
    {picture
      ? <img class="pswp__img original" src={picture.url} alt={title(file.path)} decoding="async" />
      : role === 'current' && <div class="spinner" role="progressbar" aria-label="Loading the picture" />}
  </>;
}
