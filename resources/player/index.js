// The first page of a course, which lists the lessons in their groups.
'use strict';

/**
 * @typedef {{file: string, title: string, about: string}} ListedLesson
 * @typedef {Language & {groups: {title: string, lessons: ListedLesson[]}[]}} IndexLanguage
 */

/** @param {ListedLesson} lesson @param {number} number */
function lessonCard(lesson, number) {
  const card = create('li'), link = create('a');
  link.href = linkTo(lesson.file);
  link.append(create('span', String(number)), create('h3', lesson.title), create('p', lesson.about));
  card.append(link);
  return card;
}

startPage(() => {
  const {groups} = /** @type {IndexLanguage} */ (pageData.languages[language]);
  writeAddress({});
  let number = 0;
  byId('groups').replaceChildren(...groups.map((group) => {
    const section = create('section'), list = create('ol');
    list.append(...group.lessons.map((lesson) => lessonCard(lesson, ++number)));
    if (group.title) section.append(create('h2', group.title));
    section.append(list);
    return section;
  }));
});
