// Plays a recording of an election in a browser. This script contains no ZooKeeper logic: the console computes the
// state at each point in time, and the script only draws it. It makes no network requests.
//
// ui/classroom/views/web_page.cpp embeds the recording in the page as JSON. `moments` lists the changes of state.
// `messages` has the send and receive times. `steps` lists the times at which stepping stops. `axis` maps times to
// positions in the timeline. `said` holds every text in each language, and other fields refer to it by index. Times are
// in milliseconds.
'use strict';

const recording = JSON.parse(document.getElementById('recording').textContent);
const {axis, end, messages, notes, servers} = recording;
const find = (id) => document.getElementById(id);
const SEEN_FOR = 250, SILENCE = 20, WAIT = 1200, LANE = 34, PLACE = 24, EDGE = 26;

// Expands the changes into the full state at each point in time.
const moments = [];
for (const change of recording.moments) {
  const before = moments.at(-1) ?? {servers: {}};
  moments.push({...before, ...change, servers: {...before.servers, ...change.servers}});
}

const state = {at: 0, plays: false, slowness: recording.slowness, language: 0, frame: 0, shown: undefined};
const say = (text) => (text === undefined ? '' : recording.said[text][state.language]);
const word = (name) => say(recording.words[name]);

// --- Lookup ---

// Returns the number of items at or before the time.
function countUntil(all, time, timeOf) {
  let from = 0, to = all.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (timeOf(all[middle]) <= time) from = middle + 1;
    else to = middle;
  }
  return from;
}

const momentAt = (time) => moments[Math.max(0, countUntil(moments, time, (each) => each.at) - 1)];

// Converts a time to a position in the timeline, or the reverse.
function along(value, from, to) {
  const next = Math.max(1, Math.min(countUntil(axis, value, (knot) => knot[from]), axis.length - 1));
  const a = axis[next - 1], b = axis[next] ?? a; // A recording that has just started has a single knot.
  const span = b[from] - a[from];
  return span === 0 ? a[to] : a[to] + (b[to] - a[to]) * (value - a[from]) / span;
}
const placeOf = (time) => along(time, 0, 1);
const timeOf = (place) => Math.min(end, Math.max(0, along(place, 1, 0)));

// Returns the messages in flight, with the progress of each.
function inFlight(time) {
  const least = SEEN_FOR / state.slowness;
  const last = countUntil(messages, time, (each) => each.sent);
  const flights = [];
  for (let at = last - 1; at >= 0 && flights.length < 100; --at) {
    const message = messages[at];
    if (time - message.sent > Math.max(recording.longest, 2 * least)) break;
    const lost = message.received === undefined;
    const way = (time - message.sent) / Math.max(lost ? 0 : message.received - message.sent, least);
    if (way < 1) flights.push({message, way, lost});
  }
  return flights.reverse();
}

// --- Drawing ---

function element(name, attributes = {}, text = '') {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  if (text !== '') made.textContent = text;
  return made;
}

function corners(count, inner) {
  const points = [];
  for (let each = 0; each < count; ++each) {
    const angle = 2 * Math.PI * each / count - Math.PI / 2, reach = each % 2 ? inner : 1;
    points.push(`${(Math.cos(angle) * reach).toFixed(3)},${(Math.sin(angle) * reach).toFixed(3)}`);
  }
  return `M${points.join('L')}Z`;
}
const SHAPES = {
  LEADING: [corners(10, 0.45), true], STANDALONE: [corners(5, 1), true], LOOKING: [corners(4, 1), true],
  FOLLOWING: ['M-.8,0a.8,.8 0 1 0 1.6,0a.8,.8 0 1 0 -1.6,0', true],
  OBSERVING: ['M-.78,0a.78,.78 0 1 0 1.56,0a.78,.78 0 1 0 -1.56,0M-.1,0h.2', false],
  STOPPED: ['M-.7,-.7H.7V.7H-.7Z', false], PAUSED: ['M-.35,-.6V.6M.35,-.6V.6', false],
  CRASHED: ['M-.65,-.65L.65,.65M.65,-.65L-.65,.65', false],
};
const colour = (server) => `var(--${server.state})`;

// Returns the icon for the server's state, with the given radius.
function sign(server, x, y, radius) {
  const [path, filled] = SHAPES[server.state] ?? SHAPES.STOPPED; // The fallback is for unknown states.
  return element('path', {
    d: path, transform: `translate(${x} ${y}) scale(${radius})`, stroke: colour(server),
    'stroke-width': (filled ? 0.1 : 1.8 / radius), 'stroke-linecap': 'round', fill: filled ? colour(server) : 'none',
  });
}

// Lays out the servers on a ring, with the first one at the top.
function ring() {
  const width = Math.max(280, find('stage').clientWidth - 32), height = Math.min(460, Math.max(300, width * 0.8));
  const half = Math.min(width, height) / 2 - 30, apart = Math.sin(Math.PI / Math.max(2, servers.length)) * 0.62;
  const disc = Math.min(42, Math.max(17, half * apart / (1 + apart))), radius = half - disc;
  const places = new Map(servers.map((sid, at) => {
    const angle = 2 * Math.PI * at / servers.length - Math.PI / 2;
    const reach = servers.length > 1 ? radius : 0;
    return [sid, {x: width / 2 + Math.cos(angle) * reach, y: height / 2 + Math.sin(angle) * reach}];
  }));
  return {width, height, disc, places};
}

// Draws the remaining time of a timer as a shrinking arc.
function arc(centre, wait, time, radius, attributes) {
  if (!wait || time < wait[0] || time >= wait[1]) return [];
  const round = 2 * Math.PI * radius, left = (wait[1] - time) / (wait[1] - wait[0]) * round;
  return [element('circle', {
    cx: centre.x, cy: centre.y, r: radius, class: 'wait', transform: `rotate(-90 ${centre.x} ${centre.y})`,
    'stroke-dasharray': `${left} ${round}`, ...attributes,
  })];
}

function drawServer(sid, server, {places, disc}, time) {
  const at = places.get(sid), above = servers.length > 1 && sid === servers[0];
  const label = at.y + (above ? -1 : 1) * (disc + 13);
  return [
    element('circle', {cx: at.x, cy: at.y, r: disc, class: 'disc'}),
    ...arc(at, server.notice, time, disc - 5, {stroke: colour(server), 'stroke-width': 1.5, opacity: 0.55}),
    ...arc(at, server.last, time, disc, {stroke: colour(server), 'stroke-width': 4}),
    sign(server, at.x, at.y - disc * 0.42, disc * 0.2),
    element('text', {x: at.x, y: at.y + disc * 0.12, 'font-size': disc * 0.48, 'font-weight': 700}, sid),
    ...(disc > 28 ? [element('text', {x: at.x, y: at.y + disc * 0.6, 'font-size': 12, class: 'quiet'}, server.zxid)] : []),
    element('text', {x: at.x, y: label, 'font-size': 13, 'font-weight': 700, class: 'over', style: `fill:${colour(server)}`},
      [server.state, say(server.phase)].join(' ').trim()),
  ];
}

function drawFlight({message, way, lost}, {places, disc}) {
  const [from, to] = [places.get(message.from), places.get(message.to)];
  if (!from || !to) return [];
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1, [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const reached = disc + (length - 2 * disc) * (lost ? Math.min(way, 0.35) : way), fallen = lost ? Math.max(0, way - 0.35) : 0;
  const x = from.x + dx * reached - dy * 9, y = from.y + dy * reached + dx * 9 + fallen * disc;
  const text = say(message.brief), width = 16 + 8 * text.length + 6 * (text.match(/[\u2e80-\uffff]/g) ?? []).length, ink = lost ? 'var(--CRASHED)' : `var(--${message.matter})`;
  return [
    element('rect', {x: x - width / 2, y: y - 11, width, height: 22, rx: 4, class: 'envelope', stroke: ink, opacity: 1 - fallen}),
    element('text', {x, y: y + 1, 'font-size': 13, 'font-weight': 600, opacity: 1 - fallen}, text),
  ];
}

function drawStage(moment, time) {
  const room = ring(), {places, width, height, disc} = room, svg = find('ring'), parts = [];
  svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  servers.forEach((one, at) => servers.slice(at + 1).forEach((other) => {
    const [a, b] = [places.get(one), places.get(other)];
    const apart = moment.apart.some(([x, y]) => x === one && y === other);
    parts.push(element('line', {x1: a.x, y1: a.y, x2: b.x, y2: b.y, class: apart ? 'link apart' : 'link'}));
  }));
  for (const [from, to] of moment.cuts) {
    const [a, b] = [places.get(from), places.get(to)], share = 0.7;
    if (a && b) parts.push(sign({state: 'CRASHED'}, a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share, 7));
  }
  for (const flight of inFlight(time)) parts.push(...drawFlight(flight, room));
  parts.push(element('text', {x: width / 2, y: height / 2 - 8, 'font-size': disc * 0.62, 'font-weight': 700, class: 'over'}, moment.running));
  parts.push(element('text', {x: width / 2, y: height / 2 + 16, 'font-size': 13, class: 'quiet over'}, say(moment.front)));
  for (const sid of servers) parts.push(...drawServer(sid, moment.servers[sid], room, time));
  svg.replaceChildren(...parts);
  svg.setAttribute('aria-label', servers.map((sid) => `${sid} ${moment.servers[sid].state}`).join(', '));
}

function cell(text, name = 'td') {
  const made = document.createElement(name);
  made.textContent = text;
  return made;
}

function drawVotes(moment) {
  const rows = [];
  for (const sid of servers) {
    const server = moment.servers[sid], row = document.createElement('tr'), voter = cell(sid), sight = element('svg', {viewBox: '-1.2 -1.2 2.4 2.4'});
    sight.append(sign(server, 0, 0, 1));
    sight.firstChild.setAttribute('stroke-width', 0.25);
    voter.prepend(sight);
    const [leader, zxid, epoch, round] = server.vote ?? ['–', '', '', ''], choice = cell(leader);
    if (server.before !== undefined) choice.append(cell(` ← ${server.before}`, 'small'));
    row.append(voter, choice, cell(zxid), cell(epoch), cell(round));
    rows.push(row);
    if (server.why === undefined) continue;
    const why = cell(say(server.why)), below = document.createElement('tr');
    why.colSpan = 5;
    why.className = 'why';
    below.append(why);
    rows.push(below);
  }
  find('ballots').replaceChildren(...rows);
  find('leader').textContent = say(moment.title);
  find('reason').textContent = say(moment.reason);
}

// --- Timeline ---

const laneOf = (sid) => 16 + LANE * servers.indexOf(sid);
const xOf = (time) => EDGE + PLACE * placeOf(time);

// Returns the arrow for a message. A lost message is a short line without an arrowhead.
function arrow(message) {
  const lost = message.received === undefined, x1 = xOf(message.sent), y1 = laneOf(message.from);
  const x2 = lost ? x1 + 10 : xOf(message.received), y2 = lost ? y1 + (laneOf(message.to) > y1 ? 12 : -12) : laneOf(message.to);
  const length = Math.hypot(x2 - x1, y2 - y1), dx = 7 * (x2 - x1) / length, dy = 7 * (y2 - y1) / length;
  const head = lost ? '' : `M${x2 - dx - dy * 0.4},${y2 - dy + dx * 0.4}L${x2},${y2}L${x2 - dx + dy * 0.4},${y2 - dy - dx * 0.4}`;
  const made = element('path', {d: `M${x1},${y1}L${x2},${y2}${head}`, fill: 'none', stroke: `var(--${lost ? 'CRASHED' : message.matter})`, 'stroke-width': 1.4});
  made.append(element('title', {}, `${message.from} → ${message.to} ${say(message.brief)}\n${say(message.whole)}`));
  return made;
}

function drawHistory() {
  const svg = find('lines'), height = 16 + LANE * servers.length + 16, width = xOf(end) + EDGE, parts = [], lanes = find('lanes');
  svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  svg.style.width = `${width}px`;
  lanes.setAttribute('viewBox', `0 0 24 ${height}`);
  lanes.style.width = '24px';
  lanes.replaceChildren(...servers.map((sid) => element('text', {x: 12, y: laneOf(sid), 'font-weight': 700}, sid)));
  for (const sid of servers) {
    let from = moments[0];
    const life = (to) => {
      const {state: was} = from.servers[sid], down = was === 'STOPPED' || was === 'CRASHED';
      parts.push(element('line', {
        x1: xOf(from.at), x2: xOf(to), y1: laneOf(sid), y2: laneOf(sid), stroke: down ? 'var(--line)' : `var(--${was})`,
        'stroke-width': down ? 1.2 : 5, ...(down ? {'stroke-dasharray': '2 4'} : {}),
      }));
    };
    for (const moment of moments) {
      if (moment.servers[sid].state === from.servers[sid].state) continue;
      life(moment.at);
      from = moment;
    }
    life(end);
  }
  let free = 0;
  for (const [time] of axis) {
    if (xOf(time) < free) continue;
    parts.push(element('text', {x: xOf(time), y: height - 8, 'font-size': 11, class: 'quiet'}, clockText(time)));
    free = xOf(time) + 90;
  }
  parts.push(...messages.map(arrow));
  for (const note of notes)
    parts.push(element('path', {d: `M${xOf(note.at)},0v10l8,-5z`, fill: 'var(--accent)'}));
  parts.push(element('line', {id: 'now', y1: 0, y2: height - 18, stroke: 'var(--accent)', 'stroke-width': 2}));
  svg.replaceChildren(...parts);
}

function clockText(time) {
  return time < 10000 ? `${time.toFixed(1)} ms` : `${(time / 1000).toFixed(3)} s`;
}

// --- Time ---

function show(time) {
  state.at = Math.min(end, Math.max(0, time));
  const moment = momentAt(state.at), x = xOf(state.at), now = find('now'), history = find('history');
  drawStage(moment, state.at);
  if (moment !== state.shown) drawVotes(moment);
  state.shown = moment;
  find('headline').textContent = say(moment.headline);
  find('clock').textContent = clockText(state.at);
  find('time').value = 10000 * placeOf(state.at) / Math.max(placeOf(end), 1e-9);
  find('time').setAttribute('aria-valuetext', clockText(state.at));
  const written = countUntil(notes, state.at, (each) => each.at), note = written === 0 ? '' : notes[written - 1].text;
  // Screen readers announce the note each time it is set.
  if (find('note').textContent !== note) find('note').textContent = note;
  now.setAttribute('x1', x);
  now.setAttribute('x2', x);
  if (x < history.scrollLeft + EDGE || x > history.scrollLeft + history.clientWidth - 40) history.scrollLeft = x - history.clientWidth / 4;
}

// Advances playback, and fast-forwards through idle periods.
function advance(passed) {
  const knot = countUntil(axis, state.at, ([time]) => time);
  const before = axis[knot - 1][0], next = axis[knot]?.[0] ?? end;
  const slow = state.at + passed / state.slowness;
  if (next - before < SILENCE || inFlight(state.at).length > 0) return show(slow);
  show(Math.max(slow, Math.min(next - SILENCE / 4, state.at + (next - before) * passed / WAIT)));
}

function play(plays) {
  state.plays = plays;
  find('play').textContent = plays ? '❚❚' : '▶';
  cancelAnimationFrame(state.frame);
  if (!plays) return;
  if (state.at === end) show(0);
  let last = performance.now();
  const frame = (now) => {
    advance(Math.min(now - last, 100));
    last = now;
    if (state.at === end) return play(false);
    state.frame = requestAnimationFrame(frame);
  };
  state.frame = requestAnimationFrame(frame);
}

function step(forwards) {
  play(false);
  const {steps} = recording;
  const next = forwards ? steps.find((time) => time > state.at) : steps.findLast((time) => time < state.at);
  show(next ?? (forwards ? end : 0));
}

// --- The page ---

function speak(language) {
  state.language = language;
  document.documentElement.lang = recording.languages[language].code.replace('_', '-');
  for (const each of document.querySelectorAll('[data-says]')) each.textContent = word(each.dataset.says);
  for (const name of ['start', 'back', 'play', 'forward', 'time', 'speed', 'theme', 'language', 'history']) {
    find(name).title = word(name);
    find(name).setAttribute('aria-label', word(name));
  }
  const other = recording.languages[(language + 1) % recording.languages.length];
  find('language').textContent = other.name;
  find('language').setAttribute('aria-label', `${word('language')}: ${other.name}`);
  find('language').hidden = recording.languages.length < 2;
  state.shown = undefined;
  drawHistory();
  show(state.at);
}

function putOn(theme) {
  document.documentElement.dataset.theme = theme;
  find('theme').textContent = theme === 'dark' ? '☀' : '☾';
}

function begin() {
  // The URL fragment sets the initial state: page.html#at=600&language=zh_CN&theme=dark
  const asked = new URLSearchParams(location.hash.slice(1));
  document.title = recording.title;
  find('title').textContent = recording.title;
  for (const slowness of recording.speeds) find('speed').add(new Option(slowness < 1 ? `${1 / slowness}:1` : `1:${slowness}`, slowness));
  find('speed').value = state.slowness;
  find('speed').onchange = () => { state.slowness = Number(find('speed').value); };
  find('start').onclick = () => show(0);
  find('back').onclick = () => step(false);
  find('forward').onclick = () => step(true);
  find('play').onclick = () => play(!state.plays);
  find('time').oninput = () => show(timeOf(placeOf(end) * find('time').value / 10000));
  find('lines').onclick = (event) => show(timeOf((event.clientX - find('lines').getBoundingClientRect().left - EDGE) / PLACE));
  find('language').onclick = () => speak((state.language + 1) % recording.languages.length);
  find('theme').onclick = () => putOn(document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark');
  onresize = () => show(state.at);
  onkeydown = (event) => {
    const {key, target} = event;
    const act = {
      ' ': () => play(!state.plays), PageDown: () => step(true), PageUp: () => step(false), Home: () => show(0), End: () => show(end),
      ...(target === find('time') ? {ArrowRight: () => step(true), ArrowLeft: () => step(false)} : {}),
    }[key];
    // A focused button needs Space, and a focused list needs all of these keys.
    if (!act || target.matches(key === ' ' ? 'button, select' : 'select') || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    act();
  };
  putOn(asked.get('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'));
  const reads = asked.has('language') ? [asked.get('language')] : navigator.languages;
  const known = reads.map((each) => recording.languages.findIndex(({code}) => code.slice(0, 2) === each.slice(0, 2)));
  speak(known.find((each) => each >= 0) ?? 0);
  show(Number(asked.get('at')) || 0);
}

begin();
