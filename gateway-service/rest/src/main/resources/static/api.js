// The node's REST API. Paths are relative, so that the page works below any path of a proxy.

import { withControls } from './ui/controls.js';

const ROOT = 'api/v1/';
export const PAGE_HEADER = 'X-Mesh-Page';
export const KEY_PARAMETER = 'pageKey';
const NO_ANSWER = 'The node does not answer. Check that it is running, and try again.';
export const PAGE_ITEMS = 200;
let admin = false;

/** False with the read-only token. */
export const isAdmin = () => admin;

/** A refusal by the node, with the code of its problem document. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {{code?: string, detail?: string} | null} problem
   */
  constructor(status, problem) {
    super(withControls(problem?.detail ?? `The node, or a proxy in front of it, answered with HTTP ${status}.`));
    this.status = status;
    this.code = problem?.code ?? '';
    this.detail = problem?.detail ?? '';
  }
}

// The node accepts its cookie only together with this key, because a browser sends the cookie to every port of the host.
const keyName = () => `key ${location.pathname.replace(/[^/]*$/, '')}`;
const pageKey = () => localStorage.getItem(keyName()) ?? 'none';

/** @param {string | null} name is null if the whole storage was cleared */
export const isKeyName = name => name === null || name === keyName();

/** @param {string | null} key is null to forget the key */
export const storeKey = key => key === null ? localStorage.removeItem(keyName()) : localStorage.setItem(keyName(), key);

/**
 * Returns the URL for a download or an event stream, where the page cannot set a header.
 * @param {string} path
 */
export const apiUrl = path => `${ROOT}${path}${path.includes('?') ? '&' : '?'}${KEY_PARAMETER}=${pageKey()}`;

/**
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>} JSON, or text
 */
export async function send(method, path, body, signal) {
  const headers = { [PAGE_HEADER]: pageKey(), ...body && { 'Content-Type': 'application/json' } };
  const answer = await fetch(ROOT + path, { method, headers, body: JSON.stringify(body), signal }).catch(cause => {
    throw signal?.aborted ? cause : new Error(NO_ANSWER, { cause });
  });
  const content = answer.headers.get('Content-Type')?.includes('json') ? await answer.json() : await answer.text();
  if (!answer.ok) throw new ApiError(answer.status, content);
  admin = answer.headers.get('X-Mesh-Access') !== 'read-only';
  return content;
}

/** @param {string} path */
export const get = path => send('GET', path);

/**
 * Follows a list's cursor until it has enough items.
 * @template {keyof Api.Lists} Path
 * @param {Path} path
 * @param {number} [wanted]
 * @param {string} [filters] are further query parameters
 * @returns {Promise<Api.Page<Api.Lists[Path]>>}
 */
export async function list(path, wanted = Infinity, filters = '') {
  const items = [];
  /** @type {Api.Page<Api.Lists[Path]> & {nextCursor: string}} */
  let page = { items: [], total: 0, nextCursor: '' };
  do {
    page = await get(`${path}?limit=${PAGE_ITEMS}&cursor=${encodeURIComponent(page.nextCursor)}${filters && '&'}${filters}`);
    items.push(...page.items);
  } while (page.nextCursor && items.length < wanted);
  // The node's total ignores filters.
  return { items, total: filters && !page.nextCursor ? items.length : page.total };
}

/**
 * Posts bytes with XMLHttpRequest, since fetch reports no progress.
 * @param {string} path
 * @param {Blob} body
 * @param {{signal?: AbortSignal, onProgress?: (sentBytes: number) => void, title?: string, folderName?: string, endMarker?: string, shareId?: string}} options
 * @returns {Promise<any>}
 */
export function upload(path, body, { signal, onProgress, title, folderName, endMarker, shareId } = {}) {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const request = new XMLHttpRequest();
    request.open('POST', ROOT + path);
    request.setRequestHeader(PAGE_HEADER, pageKey());
    request.setRequestHeader('Content-Type', 'application/octet-stream');
    if (title) request.setRequestHeader('Mesh-Title', encodeURIComponent(title.toWellFormed()));
    if (folderName !== undefined) request.setRequestHeader('Mesh-Folder-Name', encodeURIComponent(folderName.toWellFormed()));
    if (endMarker) request.setRequestHeader('Mesh-End-Marker', endMarker);
    if (shareId) request.setRequestHeader('Mesh-Share', shareId);
    request.responseType = 'json';
    request.upload.onprogress = event => onProgress?.(event.loaded);
    request.onload = () => request.status < 300 ? resolve(request.response) : reject(new ApiError(request.status, request.response));
    request.onerror = () => reject(new Error('The upload was interrupted. Check that the node is running and has free disk space, and that no file has changed. For very many files, use the mesh command.'));
    request.onabort = () => reject(signal?.reason);
    signal?.addEventListener('abort', () => request.abort());
    request.send(body);
  });
}
