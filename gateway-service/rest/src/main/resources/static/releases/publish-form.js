import { DropArea, useDrop } from '../files/drop-area.js';
import { Omissions } from '../files/omissions.js';
import { select } from '../files/selection.js';
import { contentSize, plural, sum } from '../format.js';
import { html, useLayoutEffect, useState } from '../libraries.js';
import { releaseReaders } from '../readers.js';
import { Failure } from '../ui/failure.js';
import { Field } from '../ui/field.js';
import { Item } from '../ui/item.js';
import { Progress } from '../ui/progress.js';
import { useTask } from '../ui/task.js';
import { approvalFiles, ApprovalsField, readApprovals } from './approvals.js';
import { CancelButton, DialogForm, textOf } from './dialog-form.js';
import { LabelField, labelOf } from './label-field.js';
import { MoveEffect } from './move-forms.js';
import { publish } from './publishing.js';

/** @import { Selection } from '../files/selection.js' */
/** @import { TreeNode } from '../files/tree.js' */
/** @typedef {{name?: string, rollouts: Api.Rollout[], status: Api.Status, onMoved: (move: Api.LabelMove) => void}} Target */

const MAX_RETAIN = 200;

/** @param {{selection: Selection, onDiscard: () => void, onIncludeSecrets: () => void}} props */
function Contents({ selection: { single, title, entries, omitted }, onDiscard, onIncludeSecrets }) {
  const detail = contentSize({ entries: entries.length, bytes: sum(entries.map(entry => entry.file?.size ?? 0)) });
  return html`
    <ul>
      <${Item} icon=${single ? 'file' : 'folder'} title=${title} detail=${detail}><button type="button" onClick=${onDiscard}>Change</button><//>
    </ul>
    ${!single && html`<p class="quiet">Browsers hide which files are executable or symbolic links. If that matters, use <code>mesh capsule publish</code>.</p>`}
    <${Omissions} id="release-omitted" noun="release" omitted=${omitted} onIncludeSecrets=${onIncludeSecrets} />`;
}

/** @param {Target & {selection: Selection, children: unknown}} props */
function Options({ name = '', rollouts, status, onMoved, selection, children }) {
  const [{ label, approved, isPublic }, setTyped] = useState({ label: name, approved: false, isPublic: false });
  const onInput = (/** @type {FormData} */ fields) => setTyped({ label: labelOf(fields), approved: approvalFiles(fields).length > 0, isPublic: fields.has('public') });
  const fixed = approved && { key: 'approved', disabled: true, placeholder: 'as approved' };

  /** @type {(fields: FormData, work: import('./dialog-form.js').Work) => Promise<void>} */
  async function submit(fields, work) {
    const retain = textOf(fields, 'retain');
    const options = { allowShrink: fields.has('allowShrink'), retain: retain ? Number(retain) : null };
    const names = { label: labelOf(fields), version: textOf(fields, 'version'), name: textOf(fields, 'name') };
    onMoved(await publish(selection, { ...names, options, isPublic: fields.has('public'), approvals: await readApprovals(fields) }, work));
  }

  return html`
    <${DialogForm} label="Publish" work=${submit} onInput=${onInput}>
      ${children}
      <div class="fields">
        <${LabelField} initial=${name} known=${rollouts.map(each => each.name)} />
        <${Field} short label="Version" name="version" required maxlength="64" ...${fixed} />
      </div>
      <${MoveEffect} name=${label} rollouts=${rollouts} />
      <${ApprovalsField} />
      <details>
        <summary>More options</summary>
        <div class="fields">
          <${Field} label="Name of the capsule" name="name" placeholder="automatic" ...${fixed} />
          <${Field} label="Releases to keep (0 keeps all)" name="retain" type="number" min="0" max=${MAX_RETAIN} placeholder="unchanged" />
        </div>
      </details>
      ${!status.closed && html`<label class="choice"><input type="checkbox" name="public" /> Let every node of the mesh read this release</label>`}
      <p id="release-readers" class=${isPublic || status.closed ? 'note warn' : 'note'}>${releaseReaders(status, isPublic)}</p>
    <//>`;
}

/** @param {Target & {dropped?: TreeNode[]}} props */
export function PublishForm({ dropped, ...target }) {
  const [chosen, setChosen] = useState(/** @type {{roots: TreeNode[], selection: Selection} | null} */ (null));
  const [checked, setChecked] = useState(0);
  const { busy, error, run, cancel } = useTask();

  /** @param {TreeNode[]} roots */
  const choose = (roots, includeSecrets = false) => run(async signal => {
    setChosen(null);
    setChecked(0);
    if (roots.length === 0) throw new Error('There are no files in that folder. Choose another folder.');
    setChosen({ roots, selection: await select(roots, { includeSecrets, signal, onProgress: setChecked }) });
  });
  const dragging = useDrop(choose);
  useLayoutEffect(() => {
    if (dropped) choose(dropped);
    return cancel;
  }, []);

  if (chosen) {
    return html`
      <${Options} ...${target} selection=${chosen.selection}>
        <${Contents} selection=${chosen.selection} onDiscard=${() => setChosen(null)} onIncludeSecrets=${() => choose(chosen.roots, true)} />
      <//>`;
  }
  return html`
    <div class=${dragging ? 'step dragging' : 'step'}>
      ${busy
        ? html`<${Progress} label="Checking ${plural(checked, 'file')}…" />`
        : html`<${DropArea} id="release" title="Drop a folder, a ZIP file or any other file here" onChoose=${choose} />`}
    </div>
    <${Failure} error=${error} />
    <div class="buttons last"><${CancelButton} /></div>`;
}
