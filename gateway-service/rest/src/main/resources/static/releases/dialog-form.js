import { ApiError } from '../api.js';
import { useDrop } from '../files/drop-area.js';
import { html, useLayoutEffect, useRef, useState } from '../libraries.js';
import { Choice } from '../ui/choice.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Failure } from '../ui/failure.js';
import { askBeforeLeaving } from '../ui/leaving.js';
import { Progress } from '../ui/progress.js';
import { useTask } from '../ui/task.js';

/** @typedef {{label: string, doneBytes?: number, totalBytes?: number, ifCancelled?: string}} Step ifCancelled says what a cancellation leaves behind */

/**
 * @typedef {object} Work
 * @property {AbortSignal} signal
 * @property {(step: Step) => void} onStep
 * @property {(label: string) => void} commit comes before the request that makes the change, and throws if the user has cancelled.
 *   That request must not be aborted, because the node might carry it out all the same.
 */

/** @typedef {{committed?: boolean, late?: boolean, closed?: boolean}} Attempt */

const DIALOG = 'release-form';
const FIRST_STEP = { label: 'Checking…' };

/**
 * A dialog is rendered apart from its view, so no refresh can disturb what the user types.
 * @param {string} title
 * @param {unknown} form
 */
export const showForm = (title, form) => void showDialog(title, form, { id: DIALOG, ownButtons: true });

/**
 * Returns the choice that overrides the guard which has refused.
 * @param {Error} [error]
 */
function overrideOf(error) {
  if (!(error instanceof ApiError)) return undefined;
  if (error.code === 'release-shrunk') return { name: 'allowShrink', label: 'Release it, although servers will delete the missing files.' };
  if (error.detail.includes('--allow-missing')) return { name: 'allowMissing', label: 'Move the label, although no node is known to offer the release.' };
  if (error.code === 'rollout-incomplete') return { name: 'now', label: 'Promote it, although not all servers have tried it.' };
  const value = error.code === 'release-failed' && /--retry ([0-9a-f]+)/.exec(error.detail)?.[1];
  return value ? { name: 'retry', value, label: 'Release it, although it has failed or was undone before.' } : undefined;
}

/**
 * Offers an override only after its guard has refused, and only for what it has refused.
 * @param {{error?: Error}} props
 */
function Overrides({ error }) {
  const earlier = useRef(error);
  const offered = useRef(new Map());
  const override = error !== earlier.current && overrideOf(error);
  if (override) offered.current.set(override.name, override);
  return [...offered.current.values()].map(each => html`<${Choice} key=${each.name} ...${each} />`);
}

/**
 * Closes its dialog when the work succeeds, and keeps the fields after a refusal or a cancellation.
 * @param {object} props
 * @param {string} props.label names the button
 * @param {(fields: FormData, work: Work) => Promise<string>} props.work answers with a sentence that says what it has done
 * @param {string} [props.subject] changes when the user chooses something else to release
 * @param {boolean} [props.ready] is false while the form cannot be submitted
 * @param {(fields: FormData) => void} [props.onInput]
 * @param {import('../files/drop-area.js').OnChoose} [props.onDrop]
 * @param {unknown} props.children
 */
export function DialogForm({ label, work, subject = '', ready = true, onInput, onDrop, children }) {
  const { busy, error, cancelled, run, cancel } = useTask();
  const [step, onStep] = useState(/** @type {Step} */ (FIRST_STEP));
  const form = useRef(/** @type {HTMLFormElement | undefined} */ (undefined));
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  const attempt = useRef(/** @type {Attempt | undefined} */ (undefined));
  const dragging = useDrop(busy ? undefined : onDrop);

  function cancelOrClose() {
    if (!attempt.current || attempt.current.late) {
      closeDialog(DIALOG);
    } else if (attempt.current.committed) {
      attempt.current.late = true;
      onStep(before => ({ ...before }));
    } else {
      cancel();
    }
  }

  useLayoutEffect(() => {
    form.current?.closest('dialog')?.addEventListener('cancel', event => {
      if (!attempt.current) return;
      event.preventDefault();
      cancelOrClose();
    });
    return () => {
      if (attempt.current) attempt.current.closed = true;
      if (!attempt.current?.committed) cancel();
    };
  }, []);
  useLayoutEffect(() => {
    const typing = document.activeElement?.matches('input:not([type=file])');
    if (ready && !typing) /** @type {HTMLElement | null | undefined} */ (form.current?.querySelector('input:invalid'))?.focus();
  }, [ready]);
  useLayoutEffect(() => {
    if (!busy && !error && !cancelled) return;
    button.current?.focus();
    button.current?.scrollIntoView();
  }, [busy, error]);

  /**
   * @param {FormData} fields
   * @param {AbortSignal} signal
   */
  async function carryOut(fields, signal) {
    const own = attempt.current = /** @type {Attempt} */ ({});
    const commit = (/** @type {string} */ doing) => {
      signal.throwIfAborted();
      own.committed = true;
      onStep({ label: doing });
    };
    onStep(FIRST_STEP);
    try {
      const done = await askBeforeLeaving(work(fields, { signal, onStep, commit }));
      if (!own.closed) closeDialog(DIALOG);
      if (own.late || own.closed) showDialog('It was too late to cancel', html`<p>${done}</p>`, { id: 'notice' });
    } catch (failure) {
      if (own.closed && own.committed) showDialog('That did not work', html`<${Failure} error=${failure} />`, { id: 'notice' });
      throw failure;
    } finally {
      attempt.current = undefined;
    }
  }

  /** @param {SubmitEvent} event */
  function submit(event) {
    event.preventDefault();
    const fields = new FormData(form.current);
    run(signal => carryOut(fields, signal));
  }

  const late = busy && attempt.current?.late;
  return html`
    <form class=${dragging ? 'stack step dragging' : 'stack'} ref=${form} onSubmit=${submit} onInput=${() => onInput?.(new FormData(form.current))}>
      <fieldset class="stack" disabled=${busy}>${children}</fieldset>
      <${Failure} error=${error} />
      <${Overrides} key=${subject} error=${error} />
      ${cancelled && html`<p class="note" role="status"><strong>Cancelled</strong>${step.ifCancelled ?? 'Nothing has changed.'}</p>`}
      ${late && html`<p class="note warn" role="alert"><strong>It is too late to cancel</strong>The node has the request already. The page will tell you the result.</p>`}
      ${busy && html`<${Progress} ...${step} />`}
      <div class="buttons last">
        <button type="button" onClick=${cancelOrClose}>${late ? 'Close' : 'Cancel'}</button>
        <button class="primary" ref=${button} aria-busy=${busy} disabled=${!ready}>${label}</button>
      </div>
    </form>`;
}

/**
 * @param {FormData} fields
 * @param {string} name
 */
export const textOf = (fields, name) => String(fields.get(name) ?? '').trim();
