// The libraries, which the node serves from their Maven jars. Their module builds would need an inline import map,
// which the content security policy forbids, so index.html loads the UMD builds.

const IGNORE_URL = './webjars/ignore/5.3.2/index.js';

/** @type {typeof import('preact')} */
export const { h, render } = Reflect.get(globalThis, 'preact');

/** @type {typeof import('preact/hooks')} */
export const { useEffect, useLayoutEffect, useMemo, useRef, useState } = Reflect.get(globalThis, 'preactHooks');

/**
 * Values become text or properties, never markup.
 * @type {(strings: TemplateStringsArray, ...values: unknown[]) => import('preact').VNode}
 */
export const html = Reflect.get(globalThis, 'htm').bind(h);

const commonJsModule = {};

/** @returns {Promise<typeof import('ignore').default>} the matcher for gitignore patterns, which has only a CommonJS build */
export async function loadIgnore() {
  Reflect.set(globalThis, 'module', commonJsModule);
  await import(IGNORE_URL);
  return Reflect.get(commonJsModule, 'exports');
}
