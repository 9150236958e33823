// Draws the card with the goals of an exercise, which replaces the caption. All sizes are in units. Use these
// functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/canvas.h"

#include <QRectF>
#include <QString>
#include <QStringList>

namespace viv {

// The state of an attempt. All texts are plain text in the current language.
struct SlideExercise {
    QStringList goals{};
    qsizetype met = 0; // This many of the first goals have a check mark.
    QString status{};  // The number of actions, for the slide's header.
    // The line below the goals: a hint, a client's response, an error, or the reason for the success.
    QString note{};
    bool isNoteAnError = false;
    bool offersHint = false; // If true, the item "hint" keeps a place free for the button.

    bool isSolved() const { return met == goals.size(); }
};

// Returns the height that the card needs at this width, including the space above it.
double goalsHeight(const SlideExercise& exercise, double width);
void drawGoals(Canvas& canvas, const SlideExercise& exercise, const QRectF& area);
// Returns one sentence for each goal with its state, and then the note, for screen readers.
QStringList goalSentencesOf(const SlideExercise& exercise);

} // namespace viv
