import { ApiError } from '../api.js';
import { useDrop } from '../files/drop-area.js';
import { html, useLayoutEffect, useRef, useState } from '../libraries.js';
import { Choice } from '../ui/choice.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Failure } from '../ui/failure.js';
import { askBeforeLeaving } from '../ui/leaving.js';
import { Progress } from '../ui/progress.js';
import { useTask } from '../ui/task.js';

/** @typedef {{label: string, doneBytes?: number, totalBytes?: number}} Step */
/** @typedef {{signal: AbortSignal, onStep: (step: Step) => void}} Work */

const DIALOG = 'release-form';

/**
 * A dialog is rendered apart from its view, so no refresh can disturb what the user types.
 * @param {string} title
 * @param {unknown} form
 */
export const showForm = (title, form) => void showDialog(title, form, { id: DIALOG, ownButtons: true });

export const CancelButton = () => html`<button type="button" onClick=${() => closeDialog(DIALOG)}>Cancel</button>`;

/**
 * Closes its dialog when the work succeeds, and keeps the fields after a refusal. Closing the dialog cancels the work.
 * @param {object} props
 * @param {string} props.label names the button
 * @param {(fields: FormData, work: Work) => Promise<void>} props.work
 * @param {(fields: FormData) => void} [props.onInput]
 * @param {unknown} props.children
 */
export function DialogForm({ label, work, onInput, children }) {
  const { busy, error, run, cancel } = useTask();
  const [step, onStep] = useState(/** @type {Step} */ ({ label: 'Checking…' }));
  const form = useRef(/** @type {HTMLFormElement | undefined} */ (undefined));
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  // The form offers the override only after the guard has refused.
  const shrunk = useRef(false);
  shrunk.current ||= error instanceof ApiError && error.code === 'release-shrunk';
  useDrop();
  useLayoutEffect(() => {
    /** @type {HTMLElement | null | undefined} */ (form.current?.querySelector('input:invalid'))?.focus();
    return cancel;
  }, []);
  useLayoutEffect(() => {
    if (!busy && !error) return;
    button.current?.focus();
    button.current?.scrollIntoView();
  }, [busy, error]);

  /** @param {SubmitEvent} event */
  function submit(event) {
    event.preventDefault();
    const fields = new FormData(form.current);
    run(signal => askBeforeLeaving(work(fields, { signal, onStep })).then(() => closeDialog(DIALOG)));
  }

  return html`
    <form class="stack" ref=${form} onSubmit=${submit} onInput=${() => onInput?.(new FormData(form.current))}>
      <fieldset class="stack" disabled=${busy}>${children}</fieldset>
      <${Failure} error=${error} />
      ${shrunk.current && html`<${Choice} name="allowShrink" label="Release it, although servers will delete the missing files." />`}
      ${busy && html`<${Progress} ...${step} />`}
      <div class="buttons last"><${CancelButton} /><button class="primary" ref=${button} aria-busy=${busy}>${label}</button></div>
    </form>`;
}

/**
 * @param {FormData} fields
 * @param {string} name
 */
export const textOf = (fields, name) => String(fields.get(name) ?? '').trim();
