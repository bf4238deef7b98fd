import type PhotoSwipe from 'photoswipe';
import type { PhotoSwipeOptions } from 'photoswipe';
import { render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { stages } from '../stages';
import type { Entry } from '../zone/pages';
import { parentOf } from '../zone/paths';
import { size, title } from './format';
import { Icon } from './icon';
import type { ViewProps } from './props';
import { type Slide, SlideContent } from './slide';

/** PhotoSwipe handles swiping, zooming and keys. The slides' content and the controls are ours. */
const OPTIONS: PhotoSwipeOptions = {
  loop: false, bgOpacity: 1, showHideAnimationType: 'none', trapFocus: false, returnFocus: false, imageClickAction: 'zoom',
  arrowPrev: false, arrowNext: false, zoom: false, close: false, counter: false,
};
const PLAYER_CONTROLS_PIXELS = 80;

/** Shows a folder's pictures and videos on the whole screen. It takes one entry in the history, however many of them are seen. */
export function Viewer({ visit, link, download, slides, first, onClose }: ViewProps & { slides: Entry[]; first: Entry; onClose(): void }) {
  const frame = useRef<HTMLDivElement>(null);
  const gallery = useRef<PhotoSwipe | undefined>(undefined);
  const [{ index, direction }, setPosition] = useState({ index: slides.findIndex(it => it.path === first.path), direction: 1 });
  const [loadedIndex, setLoadedIndex] = useState(-1);
  const file = slides[index];

  useLayoutEffect(() => {
    if (!stages.PhotoSwipe || !frame.current) return undefined;
    const swiper = gallery.current = new stages.PhotoSwipe({ ...OPTIONS, index, dataSource: slides.map(() => ({})), appendToEl: frame.current });
    swiper.on('change', () => setPosition(last => ({ index: swiper.currIndex, direction: Math.sign(swiper.currIndex - last.index) || last.direction })));
    return open(swiper, onClose);
  }, []);

  useLayoutEffect(() => {
    for (const slide of slidesOf(gallery.current)) {
      // The next picture waits for the current one, so that they do not share the line.
      const role = slide.index === index ? 'current' : slide.index === index + direction && loadedIndex === index ? 'next' : 'nearby';
      slide.content.append();
      if (slide.content.element) render(<SlideContent {...{ visit, slide, role }} file={slides[slide.index]} onLoaded={setLoadedIndex} />, slide.content.element);
    }
  });

  useLayoutEffect(() => {
    visit.placeOf(parentOf(file.path)).opened = file.path;
  }, [index]);

  // An address that names one picture would open the whole share for whoever is sent it.
  useLayoutEffect(() => history.replaceState(null, '', link.to(parentOf(first.path))), []);

  return (
    <section class="viewer" aria-label="Viewer">
      <div class="toolbar">
        <button aria-label="Close" title="Close" onClick={() => gallery.current?.close()}><Icon name="close" /></button>
        <div role="status"><h1 tabIndex={-1}><bdi>{title(file.path)}</bdi></h1><p class="quiet">{index + 1} of {slides.length} · {size(file.size)}</p></div>
        <button disabled={download.running} onClick={() => download.start(visit, file)}><Icon name="download" />Save</button>
      </div>
      <button class="turn" aria-label="Previous" disabled={index === 0} onClick={() => gallery.current?.prev()}><Icon name="back" /></button>
      <button class="turn next" aria-label="Next" disabled={index === slides.length - 1} onClick={() => gallery.current?.next()}><Icon name="forward" /></button>
      <div ref={frame} />
    </section>
  );
}

const slidesOf = (swiper?: PhotoSwipe) => swiper?.mainScroll.itemHolders.flatMap(it => it.slide ?? []) ?? [];

const clear = ({ content }: Slide) => content.element && render(null, content.element);

/** Returns the function that takes the viewer off the page. */
function open(swiper: PhotoSwipe, onClose: () => void) {
  swiper.addFilter('isContentZoomable', () => true);
  swiper.on('slideDestroy', ({ slide }) => clear(slide));
  swiper.on('close', () => slidesOf(swiper).forEach(clear));
  swiper.on('close', onClose);
  // A player keeps its own keys, and dragging its slider does not turn the page.
  swiper.on('keydown', event => event.originalEvent.target instanceof HTMLVideoElement && event.originalEvent.key !== 'Escape' && event.preventDefault());
  swiper.on('pointerDown', event => {
    const { target, clientY } = event.originalEvent;
    if (target instanceof HTMLVideoElement && clientY > target.getBoundingClientRect().bottom - PLAYER_CONTROLS_PIXELS) event.preventDefault();
  });
  // The class hides the rest of the page, also from the Tab key and from screen readers.
  document.documentElement.classList.add('viewing');
  swiper.init();
  swiper.element?.removeAttribute('role');
  swiper.scrollWrap?.setAttribute('aria-label', 'Pictures and videos');
  document.querySelector<HTMLElement>('.toolbar h1')?.focus({ preventScroll: true });
  return () => {
    swiper.off('close', onClose);
    swiper.close();
    document.documentElement.classList.remove('viewing');
  };
}
