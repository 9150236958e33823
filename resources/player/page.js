// What all exported pages share: the embedded data, the language and the theme. A page makes no network requests, and
// inserts every text as text, never as markup. ui/slides/views/web_page.cpp joins the scripts of a page into one.
/* exported create, linkTo, startPage, urlOptions, writeAddress */
'use strict';

/**
 * The texts of a page in one language. `words` has the labels of the controls.
 * @typedef {{code: string, name: string, title: string, words: Record<string, string>}} Language
 */

/**
 * Returns the element with this ID.
 * @param {string} id
 */
function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`The page has no element #${id}.`);
  return found;
}

/**
 * Returns a new element that contains the text.
 * @template {keyof HTMLElementTagNameMap} T @param {T} tag
 */
function create(tag, text = '') {
  const element = document.createElement(tag);
  element.textContent = text;
  return element;
}

/** @type {{languages: Language[]}} */
const pageData = JSON.parse(byId('data').textContent || '');
// The URL fragment has the state, for example page.html#step=2&language=zh_CN&theme=dark.
const urlOptions = () => new URLSearchParams(location.hash.slice(1));
// The language and the theme, if the reader has chosen them. Links pass them on to the other pages.
const choices = new URLSearchParams();
// The index of the current language in pageData.languages.
let language = 0;

/**
 * Returns the address of another page of the course.
 * @param {string} file
 */
function linkTo(file) {
  return choices.toString() ? `${encodeURIComponent(file)}#${choices}` : encodeURIComponent(file);
}

/** @param {URLSearchParams} options */
function adoptChoices(options) {
  for (const [name, value] of options) if (name === 'language' || name === 'theme') choices.set(name, value);
}

/**
 * Puts the choices and any other options into the address, without adding to the browser's history.
 * @param {Record<string, string>} others
 */
function writeAddress(others) {
  const fragment = `#${new URLSearchParams([...Object.entries(others), ...choices])}`;
  if (fragment !== (location.hash || '#')) history.replaceState(null, '', fragment);
}

function preferredLanguage() {
  const wanted = [choices.get('language') || '', ...navigator.languages];
  const indexes = wanted.map((tag) => pageData.languages.findIndex(({code}) => code.slice(0, 2) === tag.slice(0, 2)));
  return indexes.find((index) => index >= 0) || 0;
}

function showLanguage() {
  const {code, title, words} = pageData.languages[language];
  document.documentElement.lang = code.replace('_', '-');
  document.title = byId('title').textContent = title;
  for (const element of document.querySelectorAll('[data-text]'))
    element.textContent = words[element.getAttribute('data-text') || ''];
  for (const element of document.querySelectorAll('[data-label]')) {
    const label = words[element.getAttribute('data-label') || ''];
    element.setAttribute('title', label);
    element.setAttribute('aria-label', label);
  }
  const other = pageData.languages[(language + 1) % pageData.languages.length], button = byId('language');
  button.textContent = other.name;
  button.lang = other.code.replace('_', '-');
  button.title = words.language;
  button.hidden = pageData.languages.length < 2;
}

/**
 * Sets up the language and the theme. Calls `render` now, and again whenever one of them or the address changes.
 * @param {() => void} render
 */
function startPage(render) {
  const systemIsDark = matchMedia('(prefers-color-scheme: dark)'), root = document.documentElement;
  const update = () => {
    root.dataset.theme = choices.get('theme') || (systemIsDark.matches ? 'dark' : 'light');
    language = preferredLanguage();
    window.name = String(choices); // The browser keeps it for this tab, so that Back does not lose the choices.
    showLanguage();
    render();
  };
  /** @param {string} name @param {string} value */
  const choose = (name, value) => {
    choices.set(name, value);
    update();
  };
  byId('language').onclick = () => choose('language', pageData.languages[(language + 1) % pageData.languages.length].code);
  byId('theme').onclick = () => choose('theme', root.dataset.theme === 'dark' ? 'light' : 'dark');
  systemIsDark.addEventListener('change', update);
  addEventListener('beforeprint', () => { root.dataset.theme = 'light'; });
  addEventListener('afterprint', update);
  addEventListener('hashchange', () => {
    adoptChoices(urlOptions());
    update();
  });
  addEventListener('pageshow', ({persisted}) => {
    if (!persisted) return;
    adoptChoices(new URLSearchParams(window.name));
    update();
  });

  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  adoptChoices(urlOptions());
  if (visit && visit.type === 'back_forward') adoptChoices(new URLSearchParams(window.name));
  update();
}
