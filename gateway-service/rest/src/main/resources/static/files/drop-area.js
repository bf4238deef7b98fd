import { html, useLayoutEffect, useRef, useState } from '../libraries.js';
import { Icon } from '../ui/icon.js';
import { droppedTree, pickedTree } from './tree.js';

/** @typedef {(roots: import('./tree.js').TreeNode[]) => void} OnChoose */

/** @type {Set<object>} */
const receivers = new Set();

/**
 * Takes files that are dropped anywhere: otherwise the browser would open them in place of the page.
 * If several components ask for them, the one that appeared last gets them.
 * @param {OnChoose} [onChoose] absent while none can be taken
 * @returns whether files are being dragged over the page
 */
export function useDrop(onChoose) {
  const [dragging, setDragging] = useState(false);
  const receiver = useRef(onChoose);
  receiver.current = onChoose;
  useLayoutEffect(() => {
    /** @param {DragEvent} event */
    function handle(event) {
      const { dataTransfer, target, type } = event;
      if ([...receivers].at(-1) !== receiver) return;
      if (!dataTransfer?.types.includes('Files') || (target instanceof HTMLInputElement && target.type === 'file')) return;
      event.preventDefault();
      dataTransfer.dropEffect = receiver.current ? 'copy' : 'none';
      setDragging(type === 'dragover' && !!receiver.current);
      if (type === 'drop') receiver.current?.(droppedTree(dataTransfer));
    }
    const types = /** @type {const} */ (['dragover', 'dragleave', 'drop']);
    types.forEach(type => addEventListener(type, handle));
    receivers.add(receiver);
    return () => {
      types.forEach(type => removeEventListener(type, handle));
      receivers.delete(receiver);
    };
  }, []);
  return dragging;
}

/** @param {{onChoose: OnChoose, id?: string, title?: string}} props the ids of the two inputs begin with id */
export function DropArea({ onChoose, id = 'pick', title = 'Drop files or a folder here' }) {
  /** @param {{currentTarget: HTMLInputElement}} event */
  const picked = event => onChoose(pickedTree([...event.currentTarget.files ?? []]));
  return html`
    <div class="drop">
      <${Icon} name="upload" />
      <p class="title">${title}</p>
      <div class="buttons">
        <label class="button primary">Choose files<input id="${id}-files" type="file" multiple onChange=${picked} /></label>
        <label class="button">Choose a folder<input id="${id}-folder" type="file" webkitdirectory onChange=${picked} /></label>
      </div>
    </div>`;
}
