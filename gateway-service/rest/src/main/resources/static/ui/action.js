import { isAdmin } from '../api.js';
import { html, useLayoutEffect } from '../libraries.js';
import { showDialog } from './dialog.js';
import { failureTitle } from './failure.js';
import { useTask } from './task.js';

/**
 * A button that shows why its work failed.
 * @param {object} props
 * @param {string} props.label
 * @param {string} [props.about] tells a screen reader which row it is in
 * @param {(signal: AbortSignal) => unknown} props.work
 * @param {boolean} [props.readOnly] whether the read-only token gets it too
 * @param {string} [props.kind] primary or danger
 */
export function Action({ label, about, work, readOnly, kind }) {
  const { busy, error, run } = useTask();
  useLayoutEffect(() => {
    if (error) showDialog(failureTitle(error) ?? 'That did not work', html`<p>${error.message}</p>`, { id: 'notice' });
  }, [error]);
  return (readOnly || isAdmin()) && html`
    <button type="button" class=${kind} aria-label=${about && `${label} ${about}`} aria-busy=${busy} onClick=${() => run(work)}>
      ${label}
    </button>`;
}
