import { isAdmin } from '../api.js';
import { html, useRef, useState } from '../libraries.js';
import { Failure } from './failure.js';
import { Progress } from './progress.js';
import { useTask } from './task.js';

/**
 * Fields in a row with one button. They are cleared when the work succeeds, unless the user has typed more meanwhile.
 * @param {object} props
 * @param {string} [props.id]
 * @param {string} props.label of the button
 * @param {(fields: Record<string, any>, signal: AbortSignal) => Promise<string | void>} props.work may answer with a confirmation
 * @param {string} [props.waiting] shown with a cancel button, for work that heeds the signal
 * @param {boolean} [props.readOnly] whether it is shown without the admin token too
 * @param {unknown} props.children
 */
export function Form({ id, label, work, waiting, readOnly, children }) {
  const { busy, error, run, cancel } = useTask();
  const [confirmation, setConfirmation] = useState('');
  const edited = useRef(false);

  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  function submit(event) {
    event.preventDefault();
    const form = event.currentTarget;
    run(async signal => {
      edited.current = false;
      setConfirmation('');
      setConfirmation(await work(Object.fromEntries(new FormData(form)), signal) ?? '');
      if (!edited.current) form.reset();
    });
  }

  return (readOnly || isAdmin()) && html`
    <form id=${id} class="stack" onSubmit=${submit} onInput=${() => { edited.current = true; }}>
      <div class="fields">${children}<button class="primary" aria-busy=${busy}>${label}</button></div>
      ${busy && waiting && html`<${Progress} label=${waiting} onCancel=${cancel} />`}
      <${Failure} error=${error} />
      ${confirmation && html`<p role="status" class="state good">${confirmation}</p>`}
    </form>`;
}
