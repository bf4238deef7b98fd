import { useLayoutEffect, useRef } from '../libraries.js';

/** A ref for the element that takes the focus when it appears, if the focus was lost with what it replaces. */
export function useLostFocus() {
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (document.activeElement === document.body) element.current?.focus({ preventScroll: true });
  }, []);
  return element;
}

/** Restores the focus after rendering: browsers take it from a row that moves to another position. */
export function useKeptFocus() {
  const focused = document.activeElement;
  useLayoutEffect(() => {
    if (focused !== document.body && document.activeElement === document.body && focused instanceof HTMLElement) {
      focused.focus({ preventScroll: true });
    }
  });
}
