// What the user has dropped or picked, as one kind of tree. Folders are listed only when they are entered.

/** @typedef {{name: string, open: () => Promise<File>} | {name: string, list: () => Promise<TreeNode[]>}} TreeNode */

/** @param {File} file */
const ofFile = file => ({ name: file.name, open: async () => file });

/**
 * @param {FileSystemEntry} entry
 * @returns {TreeNode}
 */
function ofEntry(entry) {
  return entry.isDirectory
    ? { name: entry.name, list: () => listFolder(/** @type {FileSystemDirectoryEntry} */ (entry)) }
    : { name: entry.name, open: () => new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject)) };
}

/** @param {FileSystemDirectoryEntry} folder */
async function listFolder(folder) {
  const reader = folder.createReader();
  const batches = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return batches.flat().map(ofEntry);
    batches.push(batch);
  }
}

/**
 * Must be called within the drop event.
 * @param {DataTransfer} transfer
 * @returns {TreeNode[]}
 */
export function droppedTree(transfer) {
  return [...transfer.items].flatMap(item => {
    const entry = item.webkitGetAsEntry();
    if (entry?.isDirectory) return ofEntry(entry);
    const file = item.getAsFile();
    return file ? ofFile(file) : [];
  });
}

/**
 * A picker gives files with their paths, and so no empty folders.
 * @param {File[]} files
 * @returns {TreeNode[]}
 */
export function pickedTree(files, depth = 0) {
  const byFolder = Map.groupBy(files, file => file.webkitRelativePath.split('/').slice(0, -1).at(depth));
  return [...byFolder].flatMap(/** @returns {TreeNode[]} */ ([name, inside]) =>
    name === undefined ? inside.map(ofFile) : [{ name, list: async () => pickedTree(inside, depth + 1) }]);
}
