// Draws the frames that the console has laid out, as SVG. This script knows shapes and nothing about ZooKeeper.
// ui/slides/views/web_frames.h describes the encoding.
/* exported Diagram */
'use strict';

/**
 * @typedef {{texts: string[], shapes: number[][], figures: number[][], items: number[][]}} Pool
 * @typedef {{kind: number, style: number, text: string, numbers: number[]}} Shape
 * @typedef {{id: number, key: string, explanation: string, figure: number, origin: number[], shapes: Shape[]}} Item
 */

/**
 * Returns the numbers that are a share of the way between two lists.
 * @param {number[]} from @param {number[]} to @param {number} share
 */
function between(from, to, share) {
  return from.map((number, index) => number + (to[index] - number) * share);
}

/** @param {string} tag @param {Record<string, string | number>} attributes */
function createSvg(tag, attributes = {}) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}

/**
 * Returns the path of an arc that starts at the top of an ellipse and runs clockwise.
 * @param {number[]} numbers
 */
function arcPath([x, y, width, height, degrees]) {
  const rx = width / 2, ry = height / 2, angle = Math.min(degrees, 359.9) * Math.PI / 180;
  return `M${x + rx},${y}A${rx},${ry} 0 ${degrees > 180 ? 1 : 0} 1 ${x + rx + rx * Math.sin(angle)},${y + ry - ry * Math.cos(angle)}`;
}

/**
 * The functions that draw each kind of shape, in the order of Shape::Kind.
 * @type {((numbers: number[]) => SVGElement)[]}
 */
const SHAPES = [
  ([x, y, width, height, corner]) => createSvg('rect', {x, y, width, height, rx: Math.min(corner, width / 2, height / 2)}),
  ([x, y, width, height]) => createSvg('ellipse', {cx: x + width / 2, cy: y + height / 2, rx: width / 2, ry: height / 2}),
  (numbers) => createSvg('path', {d: arcPath(numbers)}),
  (numbers) => createSvg('polygon', {points: numbers.join(' ')}),
  (numbers) => createSvg('polyline', {points: numbers.join(' ')}),
  // The browser's font differs from the one that was measured, so the text is fitted to the measured width.
  ([x, y, width, , ascent]) => createSvg('text', {x, y: y + ascent, textLength: width, lengthAdjust: 'spacingAndGlyphs'}),
];

/** @param {Shape} shape */
function drawShape({kind, style, text, numbers}) {
  const element = SHAPES[kind](numbers);
  element.setAttribute('class', `s${style}`);
  element.textContent = text;
  return element;
}

/**
 * Returns true if two items differ only in their geometry.
 * @param {Item} one @param {Item} other
 */
function areAlike(one, other) {
  return one.shapes.length === other.shapes.length && one.shapes.every((shape, index) => {
    const {kind, text, numbers} = other.shapes[index];
    return shape.kind === kind && shape.text === text && shape.numbers.length === numbers.length;
  });
}

class Diagram {
  /** @param {Element} svg @param {HTMLElement} tooltip @param {Pool} pool */
  constructor(svg, tooltip, pool) {
    this.svg = svg;
    this.tooltip = tooltip;
    this.pool = pool;
    /**
     * The encoded frame that is drawn.
     * @type {number[]}
     */
    this.frame = [];
    /**
     * The items that move on their way to the next frame.
     * @type {{group: SVGElement, from: Item, to: Item}[]}
     */
    this.moving = [];
    /** The item that was explained last with the keyboard. */
    this.explained = -1;
    for (const type of ['pointermove', 'pointerdown'])
      document.addEventListener(type, (event) => {
        const {target, clientX, clientY} = /** @type {PointerEvent} */ (event);
        this.explain(target instanceof Element ? target.closest('[data-explanation]') : null, clientX, clientY);
      });
    svg.addEventListener('blur', () => this.hideTooltip());
    addEventListener('scroll', () => this.hideTooltip());
  }

  /** @param {number} id @returns {Item} */
  item(id) {
    const {texts, shapes, figures, items} = this.pool;
    const [key, explanation, figure, x, y] = items[id];
    return {
      id, key: texts[key], explanation: texts[explanation], figure, origin: [x / 10, y / 10],
      shapes: figures[figure].map((index) => {
        const [kind, style, text, ...tenths] = shapes[index];
        return {kind, style, text: texts[text], numbers: tenths.map((number) => number / 10)};
      }),
    };
  }

  /**
   * Returns the items of a frame. A negative number stands for that many items that follow the previous one.
   * @param {number[]} frame
   */
  itemsOf(frame) {
    /** @type {number[]} */
    const ids = [];
    for (const number of frame.slice(2)) {
      if (number >= 0) ids.push(number);
      for (let count = number; count < 0; ++count) ids.push(ids[ids.length - 1] + 1);
    }
    return ids.map((id) => this.item(id));
  }

  /**
   * Shows a frame, with its items moved a share of the way to the items of the next frame that have the same key.
   * @param {number[]} frame @param {number[]} next @param {number} share
   */
  show(frame, next, share) {
    if (frame !== this.frame) this.draw(frame, next);
    for (const {group, from, to} of this.moving) {
      group.setAttribute('transform', `translate(${between(from.origin, to.origin, share)})`);
      if (from.figure === to.figure) continue;
      group.replaceChildren(...from.shapes.map((shape, index) =>
        drawShape({...shape, numbers: between(shape.numbers, to.shapes[index].numbers, share)})));
    }
  }

  /** @param {number[]} frame @param {number[]} next */
  draw(frame, next) {
    const targets = new Map(this.itemsOf(next).filter(({key}) => key).map((item) => [item.key, item]));
    this.frame = frame;
    this.moving = [];
    this.hideTooltip();
    this.svg.setAttribute('viewBox', `0 0 ${frame[0] / 10} ${frame[1] / 10}`);
    this.svg.replaceChildren(...this.itemsOf(frame).map((from) => {
      const group = createSvg('g', {transform: `translate(${from.origin})`}), to = targets.get(from.key);
      if (from.explanation) group.setAttribute('data-explanation', from.explanation);
      group.append(...from.shapes.map(drawShape));
      if (to && to.id !== from.id && areAlike(from, to)) this.moving.push({group, from, to});
      return group;
    }));
  }

  /**
   * Returns a new, still image of a frame.
   * @param {number[]} frame
   */
  copyOf(frame) {
    const svg = createSvg('svg', {viewBox: `0 0 ${frame[0] / 10} ${frame[1] / 10}`});
    for (const {origin, shapes} of this.itemsOf(frame)) {
      const group = createSvg('g', {transform: `translate(${origin})`});
      group.append(...shapes.map(drawShape));
      svg.append(group);
    }
    return svg;
  }

  hideTooltip() {
    this.explain(null, 0, 0);
  }

  /**
   * Shows the explanation of an item near a point of the window.
   * @param {Element | null} group @param {number} x @param {number} y
   */
  explain(group, x, y) {
    const {tooltip} = this, text = group ? group.getAttribute('data-explanation') : '', gap = 16, edge = 8;
    if (tooltip.textContent !== text) tooltip.textContent = text;
    if (!text) return;
    const {width, height} = tooltip.getBoundingClientRect(), {clientWidth, clientHeight} = document.documentElement;
    tooltip.style.left = `${Math.max(edge, Math.min(x - width / 2, clientWidth - width - edge))}px`;
    tooltip.style.top = `${y + gap + height < clientHeight ? y + gap : Math.max(edge, y - gap - height)}px`;
  }

  /**
   * Explains the next item (1) or the previous one (-1), for users of a keyboard.
   * @param {number} direction
   */
  explainNext(direction) {
    const groups = this.svg.querySelectorAll('[data-explanation]');
    if (groups.length === 0) return;
    this.explained = (Math.max(this.explained + direction, -1) + groups.length) % groups.length;
    const {left, width, top, height} = groups[this.explained].getBoundingClientRect();
    this.explain(groups[this.explained], left + width / 2, top + height / 2);
  }
}
