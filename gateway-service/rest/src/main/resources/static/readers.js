// These sentences say who can read what this node publishes.

/** @param {Api.Status} status */
export const capsuleReaders = ({ closed }) => closed
  ? 'Every node with this mesh’s key can read a capsule. It carries this node’s name.'
  : 'A capsule without a label is public, and carries this node’s name. A release is private unless you make it public.';

/**
 * @param {Api.Status} status
 * @param {boolean} isPublic
 */
export function releaseReaders(status, isPublic) {
  if (status.closed) return capsuleReaders(status);
  return isPublic
    ? 'This release will be public. Every node of the mesh can read it, and it carries this node’s name. Copies cannot be recalled.'
    : 'This release will be private. Only those who have the zone’s link can list or read it.';
}
