// Plays a lesson or a recording, step by step. ui/slides/views/web_player.cpp writes the data.
//
// Going forward follows the same order as the console: skip to the end of the step, show the question, reveal the answer,
// and start the next step. Going back visits the same stops in reverse. An exercise adds one step for its task, and one
// for each action of its solution.
'use strict';

/**
 * A sample is one moment of a step. `ms` is its time on screen since the start of the step, and `at` is its time in the
 * recording. `frames` has a wide and an upright frame for each language and view. `status` and `description` are indexes
 * of texts, for each language and view.
 * @typedef {{ms: number, at: number, frames: number[][], status: number[], description: number[]}} Sample
 * @typedef {{ask: string, why: string, answers: string[], keys: string[], right: number}} Question
 *
 * `met` is the number of goals that have been met at the end of the step.
 * @typedef {{isTask: boolean, goals: string[], met: number}} Exercise
 *
 * `playing` replaces the caption until the step is over, so that the caption does not reveal the result.
 * @typedef {{title: string, caption: string, playing?: string, isSentence?: boolean, question?: Question, exercise?: Exercise}} StepTexts
 *
 * `texts` has an entry for each language.
 * @typedef {{texts: StepTexts[], samples: Sample[]}} Step
 * @typedef {{steps: Step[], pool: Pool, views: string[], view: number, index?: string, next?: string}} Show
 */

const show = /** @type {Show} */ (/** @type {unknown} */ (pageData));
const diagram = new Diagram(byId('diagram'), byId('tooltip'), show.pool);
const slider = /** @type {HTMLInputElement} */ (byId('time'));
const speedList = /** @type {HTMLSelectElement} */ (byId('speed'));
const viewList = /** @type {HTMLSelectElement} */ (byId('view'));
const isUpright = matchMedia('(orientation: portrait)');
const reducesMotion = matchMedia('(prefers-reduced-motion: reduce)');
const MOST_DOTS = 12;

const state = {
  step: 0,
  /** The position in the step, in milliseconds on screen. */
  ms: 0,
  /** The request for the next animation frame, or 0 while paused. */
  animation: 0,
  /** True while the question replaces the caption. */
  asks: false,
  /** The last step that has been started. Later steps cannot be opened, because they could give away an answer. */
  reached: 0,
  /**
   * The chosen answer of each step whose answer has been revealed, or -1 if there was no choice.
   * @type {Map<number, number>}
   */
  chosen: new Map(),
  /**
   * The wrong answers that the reader has tried since the question appeared.
   * @type {Set<number>}
   */
  tried: new Set(),
  view: show.view,
};

const words = () => pageData.languages[language].words;
const samples = () => show.steps[state.step].samples;
const stepTexts = () => show.steps[state.step].texts[language];
const duration = () => samples()[samples().length - 1].ms;
const isOver = () => state.ms >= duration();
const isRevealed = () => state.chosen.has(state.step);
const isOpenQuestion = () => state.asks && !isRevealed();
const isOpenTask = ({exercise} = stepTexts()) => Boolean(exercise && exercise.isTask) && state.step + 1 < show.steps.length;
const hidesAnswer = () => isOpenQuestion() || isOpenTask();
const isFinished = () => isOver() && state.step + 1 === show.steps.length && (!stepTexts().question || (state.asks && isRevealed()));

// --- Rendering ---

function renderDiagram() {
  const all = samples(), index = Math.max(0, all.filter(({ms}) => ms <= state.ms).length - 1);
  const sample = all[index], next = all[index + 1] || sample;
  const view = language * show.views.length + state.view, frame = view * 2 + (isUpright.matches ? 1 : 0);
  // Only playback moves items between two samples, so a paused diagram is exactly what the console laid out.
  const moves = state.animation !== 0 && !reducesMotion.matches && next.ms > sample.ms;
  diagram.show(sample.frames[frame], next.frames[frame], moves ? (state.ms - sample.ms) / (next.ms - sample.ms) : 0);
  const status = show.pool.texts[sample.status[view]];
  const clock = sample.at < 10000 ? `${sample.at.toFixed(1)} ms` : `${(sample.at / 1000).toFixed(3)} s`;
  byId('diagram').style.setProperty('--units', String(sample.frames[frame][1] / 10));
  diagram.svg.setAttribute('aria-label', show.pool.texts[sample.description[view]] || status);
  byId('status').textContent = status;
  byId('clock').textContent = clock;
  slider.max = String(all.length - 1);
  slider.value = String(index);
  slider.setAttribute('aria-valuetext', clock);
}

/**
 * Changes a text only if it differs, because screen readers announce each change.
 * @param {string} id @param {string} text
 */
function setText(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
}

/**
 * Replaces the buttons in an element. If one of them has the focus, the main button gets it.
 * @param {string} id @param {Element[]} buttons
 */
function setButtons(id, buttons) {
  if (byId(id).contains(document.activeElement)) byId('forward').focus({preventScroll: true});
  byId(id).replaceChildren(...buttons);
}

/** @param {Question} question @param {number} index */
function answerButton(question, index) {
  const button = create('button'), key = question.keys[index], text = question.answers[index];
  const verdict = state.tried.has(index) ? 'wrong' : isRevealed() && index === question.right ? 'right' : '';
  const label = verdict ? {right: '✓', wrong: '✗'}[verdict] : key === text ? '' : key;
  if (label) button.append(create('kbd', label));
  button.append(create('span', text));
  button.className = verdict;
  button.disabled = isRevealed() || state.tried.has(index);
  if (verdict) button.setAttribute('aria-label', `${words()[verdict]} ${text}`);
  button.onclick = () => answer(index);
  return button;
}

/** @param {Question} question */
function feedbackOn(question) {
  if (!isRevealed()) return state.tried.size > 0 ? words().retry : '';
  return state.chosen.get(state.step) === question.right ? `${words().correct} ${question.why}` : question.why;
}

/** @param {string[]} goals @param {number} met */
function goalItems(goals, met) {
  return goals.map((goal, index) => {
    const item = create('li'), mark = create('span', index < met ? '✓' : '');
    mark.setAttribute('role', 'img');
    mark.setAttribute('aria-label', index < met ? words().met : words().goal);
    item.className = index < met ? 'met' : '';
    item.append(mark, goal);
    return item;
  });
}

// A goal gets its check mark when the step that meets it is over.
function renderGoals() {
  const {exercise} = stepTexts(), shown = isOver() || state.step === 0 ? exercise : show.steps[state.step - 1].texts[language].exercise;
  byId('goals').replaceChildren(...(exercise ? goalItems(exercise.goals, shown ? shown.met : 0) : []));
  byId('goals').hidden = !exercise;
  byId('band').className = exercise ? 'exercise' : '';
}

function renderBand() {
  const {caption, playing = caption, isSentence} = stepTexts(), question = state.asks ? stepTexts().question : undefined;
  setText('caption', question ? '' : isOver() ? caption : playing);
  byId('caption').className = isSentence && !question ? 'sentence' : '';
  setText('ask', question ? question.ask : '');
  setText('why', question ? feedbackOn(question) : '');
  setButtons('answers', question ? question.answers.map((_, index) => answerButton(question, index)) : []);
  byId('question').hidden = !question;
  byId('question').className = isRevealed() ? 'revealed' : '';
}

/**
 * Returns a label such as "Step 2 of 5: The leader crashes".
 * @param {number} step
 */
function stepLabel(step) {
  const number = words().step.replace('%1', String(step + 1)).replace('%2', String(show.steps.length));
  const title = step <= state.reached ? show.steps[step].texts[language].title : '';
  return [show.steps.length > 1 ? number : '', title].filter(Boolean).join(' · ');
}

/** @param {number} step */
function stepButton(step) {
  const button = create('button');
  button.title = stepLabel(step);
  button.setAttribute('aria-label', button.title);
  if (step === state.step) button.setAttribute('aria-current', 'step');
  button.className = step <= state.reached ? 'done' : '';
  button.disabled = step > state.reached;
  button.onclick = () => startStep(step);
  return button;
}

function forwardLabel() {
  if (isFinished()) return show.next ? words().next : show.index ? words().index : words().again;
  if (isOpenTask()) return words().solve;
  return isOpenQuestion() ? words().reveal : words().forward;
}

/** @param {string} id @param {boolean} isDisabled */
function setDisabled(id, isDisabled) {
  // Some browsers send no key events while a disabled control has the focus.
  if (isDisabled && byId(id) === document.activeElement) byId('forward').focus({preventScroll: true});
  byId(id).toggleAttribute('disabled', isDisabled);
}

function render() {
  renderDiagram();
  renderBand();
  renderGoals();
  const hasDots = show.steps.length > 1 && show.steps.length <= MOST_DOTS;
  setButtons('steps', hasDots ? show.steps.map((_, step) => stepButton(step)) : []);
  setText('subtitle', stepLabel(state.step));
  setText('forward', forwardLabel());
  byId('play').setAttribute('aria-pressed', String(state.animation !== 0));
  setDisabled('play', duration() === 0);
  setDisabled('time', duration() === 0);
  setDisabled('back', state.step === 0 && !state.asks);
  byId('index').hidden = !show.index;
  byId('index').setAttribute('href', linkTo(show.index || ''));
  viewList.replaceChildren(...show.views.map((name, index) => new Option(words()[name], name, false, index === state.view)));
  viewList.hidden = show.views.length < 2;
  writeAddress({step: String(state.step + 1)});
}

// Fills the part of the page that is printed: the end of every step with its question, and then the answers and the solution.
function renderHandout() {
  const answers = create('section');
  const sections = show.steps.map((step, index) => {
    const {title, caption, question, exercise} = step.texts[language], section = create('section');
    const number = words().step.replace('%1', String(index + 1)).replace('%2', String(show.steps.length));
    const frame = step.samples[step.samples.length - 1].frames[2 * (language * show.views.length + state.view)];
    section.append(create('h2', [number, title].filter(Boolean).join(' · ')), diagram.copyOf(frame), create('p', caption));
    if (exercise) section.appendChild(create('ol')).append(...goalItems(exercise.goals, exercise.met));
    if (exercise && !exercise.isTask) section.className = 'solution';
    if (!question) return section;

    const choiceText = (/** @type {number} */ each) =>
      question.keys[each] === question.answers[each] ? question.keys[each] : `(${question.keys[each]}) ${question.answers[each]}`;
    section.append(create('h3', question.ask), ...question.answers.map((_, each) => create('p', choiceText(each))));
    answers.append(create('h3', `${number} · ${choiceText(question.right)}`), create('p', question.why));
    return section;
  });

  answers.id = 'solutions';
  answers.append(...sections.filter(({className}) => className === 'solution'));
  answers.hidden = !answers.hasChildNodes();
  answers.prepend(create('h2', words().answers));
  byId('handout').replaceChildren(...sections.filter((section) => !answers.contains(section)), answers);
}

// --- Playback ---

/**
 * Pauses at a position in the step.
 * @param {number} ms
 */
function pauseAt(ms) {
  cancelAnimationFrame(state.animation);
  state.animation = 0;
  state.ms = Math.min(ms, duration());
  state.asks = state.asks && isOver();
  render();
}

function play() {
  if (duration() === 0) return pauseAt(0);
  if (isOver()) state.ms = 0;
  state.asks = false;
  let before = performance.now();
  /** @param {number} now */
  const advance = (now) => {
    state.ms += Math.max(0, Math.min(now - before, 100)) * Number(speedList.value); // A hidden tab does not skip ahead.
    before = now;
    if (isOver()) return pauseAt(duration());
    state.animation = requestAnimationFrame(advance);
    renderDiagram();
  };
  cancelAnimationFrame(state.animation);
  state.animation = requestAnimationFrame(advance);
  render();
}

function playOrPause() {
  if (state.animation) pauseAt(state.ms);
  else play();
}

/**
 * Plays a step from its start. With reduced motion, shows its end instead.
 * @param {number} step
 */
function startStep(step) {
  state.step = step;
  state.reached = Math.max(state.reached, step);
  state.ms = 0;
  state.asks = false;
  state.tried.clear();
  if (reducesMotion.matches) pauseAt(duration());
  else play();
  diagram.svg.scrollIntoView({block: 'nearest'});
}

/** @param {number} choice */
function reveal(choice) {
  state.chosen.set(state.step, choice);
  showQuestion();
}

/**
 * After a wrong answer, the question stays open.
 * @param {number} choice
 */
function answer(choice) {
  const {question} = stepTexts();
  if (question && choice === question.right) return reveal(choice);
  state.tried.add(choice);
  showQuestion();
}

function showQuestion() {
  state.asks = true;
  render();
  byId('band').scrollIntoView({block: 'nearest'});
}

function goForward() {
  if (!isOver()) pauseAt(duration());
  else if (stepTexts().question && !state.asks) showQuestion();
  else if (isOpenQuestion()) reveal(-1);
  else if (!isFinished()) startStep(state.step + 1);
  else if (show.next) location.assign(linkTo(show.next));
}

function goBack() {
  state.tried.clear();
  if (state.asks) {
    state.asks = state.chosen.delete(state.step); // Leaving an answer hides it again.
    render();
  } else if (state.step > 0) {
    --state.step;
    state.asks = Boolean(stepTexts().question);
    pauseAt(duration());
  }
}

/**
 * The main button also leaves the last lesson, or starts a single lesson again.
 * @param {MouseEvent} event
 */
function pressForward(event) {
  if (event.detail > 1 && hidesAnswer()) return; // A double click must not reveal the answer.
  if (!isFinished() || show.next) return goForward();
  if (show.index) return location.assign(linkTo(show.index));
  state.chosen.clear();
  state.reached = 0;
  startStep(0);
}

// --- Input ---

/**
 * Returns what a key does, or undefined if the browser handles it.
 * @param {KeyboardEvent} event @returns {(() => void) | undefined}
 */
function actionOf({key, target, ctrlKey, altKey, metaKey}) {
  if (ctrlKey || altKey || metaKey) return undefined;
  // A presentation remote sends these keys, so they work whichever control has the focus.
  /** @type {Record<string, () => void>} */
  const actions = {PageDown: goForward, PageUp: goBack, '.': playOrPause, Escape: () => diagram.hideTooltip()};
  const hasFocus = (/** @type {string} */ selector) => target instanceof Element && target.matches(selector);
  if (!hasFocus('input, select'))
    Object.assign(actions, {ArrowRight: goForward, ArrowLeft: goBack, Home: () => pauseAt(0), End: () => pauseAt(duration())});
  if (!hasFocus('button, select, a')) Object.assign(actions, {' ': playOrPause, Enter: goForward});
  if (hasFocus('#diagram')) Object.assign(actions, {ArrowDown: () => diagram.explainNext(1), ArrowUp: () => diagram.explainNext(-1)});
  const {question} = stepTexts(), keys = question && isOpenQuestion() ? question.keys : [];
  const choice = keys.findIndex((each, index) => [each, 'ABCDEFGHI'[index]].includes(key.toUpperCase()));
  return choice >= 0 ? () => answer(choice) : actions[key];
}

/**
 * Opens the position that a URL fragment names: step=3, or at=600 for a time in milliseconds.
 * @param {URLSearchParams} options
 */
function openPosition(options) {
  if (!options.has('at')) {
    const step = Math.floor(Number(options.get('step'))) || 1;
    return startStep(Math.max(1, Math.min(step, show.steps.length)) - 1);
  }
  const isReached = (/** @type {Sample} */ sample) => sample.at <= Number(options.get('at'));
  state.step = state.reached = Math.max(0, show.steps.filter((step) => isReached(step.samples[0])).length - 1);
  pauseAt((samples().filter(isReached).pop() || samples()[0]).ms);
}

addEventListener('keydown', (event) => {
  const action = actionOf(event);
  if (!action) return;
  event.preventDefault();
  if (!(event.repeat && action === goForward && hidesAnswer())) action(); // A held key stops at a question or a task.
});
// Rendering rewrites the address, so the position comes from the event.
addEventListener('hashchange', ({newURL}) => {
  const options = new URLSearchParams(new URL(newURL).hash.slice(1));
  adoptChoices(options);
  openPosition(options);
});
addEventListener('beforeprint', renderHandout);
byId('back').onclick = goBack;
byId('play').onclick = playOrPause;
byId('forward').onclick = pressForward;
slider.oninput = () => pauseAt(samples()[Number(slider.value)].ms);
viewList.onchange = () => {
  state.view = viewList.selectedIndex;
  renderDiagram();
};
isUpright.addEventListener('change', renderDiagram);
document.body.className = show.views.length > 1 ? 'recording' : 'lesson';
// The steps of a replay are still images, whose captions are part of the diagram.
if (show.views.length > 1 && show.steps.every((step) => step.samples.length === 1))
  for (const id of ['play', 'time', 'clock', 'speed']) byId(id).hidden = true;
byId('band').hidden = show.steps.every((step) => step.texts.every(({caption, question}) => !caption && !question));
const firstOptions = urlOptions();
startPage(render);
openPosition(firstOptions);
