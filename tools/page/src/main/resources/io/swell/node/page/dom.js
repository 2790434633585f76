// Creates elements. Text from users cannot become markup, since nothing here parses HTML.

/** @typedef {Node | string | number | null | undefined | false} Child */

/**
 * An element with attributes, listeners (`onclick`) and children.
 *
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Record<string, any>} attributes
 * @param {...Child} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      element.addEventListener(name.slice(2), value);
    } else if (name.startsWith("aria-")) {
      element.setAttribute(name, String(value));
    } else if (value === true) {
      element.setAttribute(name, "");
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(name, String(value));
    }
  }
  fill(element, ...children);
  return element;
}

/**
 * Replaces all children.
 *
 * @param {Element} element
 * @param {...Child} children
 */
export function fill(element, ...children) {
  element.replaceChildren(
    ...children.filter((child) => child !== null && child !== undefined && child !== false).map((child) =>
      child instanceof Node ? child : document.createTextNode(String(child)),
    ),
  );
}

/**
 * Sets the text if it differs, to avoid a new layout.
 *
 * @param {Element} element
 * @param {string} text
 */
export function say(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/**
 * An element of an SVG image.
 *
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...Child} children
 */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, String(value)));
  fill(element, ...children);
  return element;
}

/**
 * Keeps one child for each key. A child stays in place while its key does, so that it keeps the focus.
 *
 * @template {{element: HTMLElement}} T
 * @param {Element} parent
 * @param {(key: string) => T} create
 * @returns {(keys: string[]) => T[]} shows the children of these keys, and returns them
 */
export function keyed(parent, create) {
  /** @type {Map<string, T>} */
  let known = new Map();
  return (keys) => {
    const children = keys.map((key) => known.get(key) ?? create(key));
    known = new Map(keys.map((key, i) => [key, children[i]]));
    if (children.length !== parent.children.length || children.some((child, i) => child.element !== parent.children[i])) {
      parent.replaceChildren(...children.map((child) => child.element));
    }
    return children;
  };
}
