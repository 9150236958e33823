#include "ui/lessons/models/lesson_question.h"

#include "ui/diagram/models/lesson_language.h"

#include <algorithm>

namespace viv {

QStringList answerKeys(const QStringList& answers) {
    QStringList numbers, letters;
    bool areDigits = true, conflicts = false;
    for (const QString& answer : answers) {
        numbers += QString::number(numbers.size() + 1);
        letters += QString(QLatin1Char(char('A' + letters.size())));
        const bool isDigit = answer.size() == 1 && answer[0] >= u'0' && answer[0] <= u'9';
        areDigits = areDigits && isDigit && answers.count(answer) == 1;
        conflicts = conflicts || (isDigit && answer != numbers.back());
    }

    if (areDigits) return answers;
    return conflicts ? letters : numbers;
}

SlideQuestion questionOf(const LessonPlayback& lesson) {
    const zk::lesson::Question& asked = lesson.shown().question.value();
    const LessonPlayback::Answered& answered = lesson.answered();

    SlideQuestion question;
    question.ask = plainTextOf(asked.ask);
    question.why = plainTextOf(asked.why);
    for (const zk::lesson::Text& answer : asked.answers)
        question.answers += plainTextOf(answer);
    question.keys = answerKeys(question.answers);

    question.right = asked.right;
    question.revealed = answered.revealed;
    question.chosen = answered.chosen;

    const bool anyHands =
        std::ranges::any_of(answered.hands, [](const auto& each) { return each.second > 0; });
    if (lesson.countsHands() && (anyHands || !answered.revealed))
        for (std::size_t each = 0; each < asked.answers.size(); ++each)
            question.hands.push_back(answered.hands.contains(each) ? answered.hands.at(each) : 0);
    if (lesson.isCounting()) question.counting = lesson.countedAnswer();
    return question;
}

} // namespace viv
