import { html, render } from '../libraries.js';

/**
 * Opens a modal dialog, in place of another of that id.
 * @param {string} title
 * @param {unknown} content
 * @param {{id?: string, confirm?: string, ownButtons?: boolean}} options confirm is the label of a button that agrees, and
 *   ownButtons says that the content has the buttons
 * @returns {Promise<boolean>} once it is closed, whether the user agreed
 */
export function showDialog(title, content, { id = 'details', confirm, ownButtons } = {}) {
  closeDialog(id);
  const host = document.body.appendChild(document.createElement('div'));
  return new Promise(resolve => {
    /** @param {{currentTarget: HTMLDialogElement}} event */
    function closed(event) {
      resolve(event.currentTarget.returnValue === 'yes');
      render(null, host);
      host.remove();
    }
    render(html`
      <dialog id=${id} aria-label=${title} onClose=${closed}>
        <h2>${title}</h2>
        <div id="${id}-body" class="stack">${content}</div>
        ${!ownButtons && html`
          <form method="dialog" class="buttons">
            <button autofocus>${confirm ? 'Cancel' : 'Close'}</button>
            ${confirm && html`<button value="yes" class="primary danger">${confirm}</button>`}
          </form>`}
      </dialog>`, host);
    const dialog = /** @type {HTMLDialogElement} */ (host.firstElementChild);
    dialog.showModal();
    dialog.scrollTop = 0;
  });
}

export function closeDialog(id = 'details') {
  /** @type {HTMLDialogElement | null} */ (document.querySelector(`#${id}[open]`))?.close();
}
