// These sentences say who can read what this node publishes.

/** @param {Api.Status} status */
export const capsuleReaders = ({ closed }) => closed
  ? 'Every node with this mesh’s key can read a capsule. It carries this node’s name and cannot be recalled.'
  : 'A capsule is public, carries this node’s name and cannot be recalled.';
