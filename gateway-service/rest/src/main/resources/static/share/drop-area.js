import { droppedTree, pickedTree } from '../files/tree.js';
import { html, useLayoutEffect, useState } from '../libraries.js';
import { Icon } from '../ui/icon.js';

/** @typedef {(roots: import('../files/tree.js').TreeNode[]) => void} OnChoose */

/**
 * Takes files that are dropped anywhere: otherwise the browser would open them in place of the page.
 * @param {OnChoose} [onChoose] absent while none can be taken
 * @returns whether files are being dragged over the page
 */
export function useDrop(onChoose) {
  const [dragging, setDragging] = useState(false);
  useLayoutEffect(() => {
    /** @param {DragEvent} event */
    function handle(event) {
      const { dataTransfer, target, type } = event;
      if (!dataTransfer?.types.includes('Files') || (target instanceof HTMLInputElement && target.type === 'file')) return;
      event.preventDefault();
      dataTransfer.dropEffect = onChoose ? 'copy' : 'none';
      setDragging(type === 'dragover' && !!onChoose);
      if (type === 'drop' && onChoose) {
        onChoose(droppedTree(dataTransfer));
        location.hash = '#share';
      }
    }
    const types = /** @type {const} */ (['dragover', 'dragleave', 'drop']);
    types.forEach(type => addEventListener(type, handle));
    return () => types.forEach(type => removeEventListener(type, handle));
  }, [onChoose]);
  return dragging;
}

/** @param {{onChoose: OnChoose}} props */
export function DropArea({ onChoose }) {
  /** @param {{currentTarget: HTMLInputElement}} event */
  const picked = event => onChoose(pickedTree([...event.currentTarget.files ?? []]));
  return html`
    <div class="drop">
      <${Icon} name="upload" />
      <p class="title">Drop files or a folder here</p>
      <div class="buttons">
        <label class="button primary">Choose files<input id="pick-files" type="file" multiple onChange=${picked} /></label>
        <label class="button">Choose a folder<input id="pick-folder" type="file" webkitdirectory onChange=${picked} /></label>
      </div>
    </div>`;
}
