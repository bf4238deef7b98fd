import { DropArea } from '../files/drop-area.js';
import { Omissions } from '../files/omissions.js';
import { select } from '../files/selection.js';
import { siteFolderIn } from '../files/wrapped-site.js';
import { contentSize, plural, sum } from '../format.js';
import { html, useLayoutEffect, useRef, useState } from '../libraries.js';
import { releaseReaders } from '../readers.js';
import { Choice } from '../ui/choice.js';
import { Failure } from '../ui/failure.js';
import { Field } from '../ui/field.js';
import { Item } from '../ui/item.js';
import { Progress } from '../ui/progress.js';
import { useTask } from '../ui/task.js';
import { approvalFiles, ApprovalsField, readApprovals } from './approvals.js';
import { DialogForm, textOf } from './dialog-form.js';
import { LabelField, labelOf } from './label-field.js';
import { MoveEffect, reportMove } from './move-forms.js';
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

/**
 * The fields stay mounted while the files change, so that they keep what the user has typed.
 * @param {Target & {dropped?: TreeNode[]}} props
 */
export function PublishForm({ name = '', rollouts, status, dropped, onMoved }) {
  const [chosen, setChosen] = useState(/** @type {{roots: TreeNode[], selection: Selection, wrapper?: string} | null} */ (null));
  const [checked, setChecked] = useState(0);
  const choices = useRef(0);
  const { busy, error, run, cancel } = useTask();
  const [{ label, approved, isPublic, retain }, setTyped] = useState({ label: name, approved: false, isPublic: false, retain: 0 });
  const onInput = (/** @type {FormData} */ fields) =>
    setTyped({ label: labelOf(fields), approved: approvalFiles(fields).length > 0, isPublic: fields.has('public'), retain: Number(textOf(fields, 'retain')) });

  /** @param {TreeNode[]} roots */
  const choose = (roots, includeSecrets = false) => run(async signal => {
    setChosen(null);
    setChecked(0);
    choices.current++;
    if (roots.length === 0) throw new Error('There are no files in that folder. Choose another folder.');
    const selection = await select(roots, { includeSecrets, release: true, signal, onProgress: setChecked });
    const file = selection.single ? selection.entries[0]?.file : undefined;
    setChosen({ roots, selection, wrapper: file && await siteFolderIn(file) });
  });
  useLayoutEffect(() => {
    if (dropped) choose(dropped);
    return cancel;
  }, []);

  /** @type {(fields: FormData, work: import('./dialog-form.js').Work) => Promise<string>} */
  async function submit(fields, work) {
    if (!chosen) throw new Error('Choose the files to publish.');
    const kept = textOf(fields, 'retain');
    const options = { allowShrink: fields.has('allowShrink'), retain: kept ? Number(kept) : null };
    const names = { label: labelOf(fields), version: textOf(fields, 'version'), name: textOf(fields, 'name') };
    const readers = { isPublic: fields.has('public'), closed: status.closed };
    const release = { ...names, ...readers, options, retry: textOf(fields, 'retry') || undefined, approvals: await readApprovals(fields) };
    return reportMove(await publish(chosen.selection, release, work), onMoved);
  }

  function files() {
    if (chosen) return html`<${Contents} selection=${chosen.selection} onDiscard=${() => setChosen(null)} onIncludeSecrets=${() => choose(chosen.roots, true)} />`;
    return busy
      ? html`<${Progress} label="Checking ${plural(checked, 'file')}…" />`
      : html`<${DropArea} id="release" title="Drop a folder, a ZIP file or any other file here" onChoose=${choose} />`;
  }

  const fixed = { hidden: approved, disabled: approved };
  return html`
    <${DialogForm} label="Publish" work=${submit} subject="${choices.current} ${label}" ready=${!!chosen} onInput=${onInput} onDrop=${busy ? undefined : choose}>
      <div class="stack">${files()}<${Failure} error=${error} /></div>
      ${chosen?.wrapper && html`
        <p class="note warn">This ZIP file has its site inside the folder <bdi>${chosen.wrapper}</bdi>, so no node can serve it. Choose that folder itself instead.</p>
        <${Choice} name="wrapped" required label="Publish it anyway; no server runs it as a site." />`}
      <div class="fields">
        <${LabelField} initial=${name} known=${rollouts.map(each => each.name)} />
        <${Field} short label="Version" name="version" required maxlength="64" ...${fixed} />
      </div>
      <${MoveEffect} name=${label} rollouts=${rollouts} />
      <${ApprovalsField} />
      ${approved && html`<p class="quiet">The approvals decide the release’s version and the capsule’s name.</p>`}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <${Field} label="Name of the capsule" name="name" placeholder="automatic" ...${fixed} />
          <${Field} label="Releases to keep (0 keeps all)" name="retain" type="number" min="0" max=${MAX_RETAIN} placeholder="unchanged" />
        </div>
      </details>
      ${retain > 0 && html`<p class="note warn">This node will keep the last ${plural(retain, 'release')} of this label, and delete its copies of older ones.</p>`}
      ${!status.closed && html`<${Choice} name="public" label="Let every node of the mesh read this release." />`}
      <p id="release-readers" class=${isPublic || status.closed ? 'note warn' : 'note'}>${releaseReaders(status, isPublic)}</p>
    <//>`;
}
