// Theme: every colour of the window, as data. Three of them: light, dark, and high contrast, which is dark
// too. Each server has a solid and a soft colour, by its ID. If there are more servers than colours, dashes
// distinguish their lines. The tests check the contrast of each theme, and that colour-blind users can
// distinguish its colours.
#pragma once

#include "trace/trace.h"

#include <QColor>
#include <QPalette>

#include <span>
#include <vector>

namespace viv {

struct Theme {
    QString name; // "light", "dark", "contrast": what settings and the command line call it
    QColor ground, raised, line, text, quiet, accent, onAccent, selection, hover;
    QColor leading, following, observing, looking, stopped, crashed;
    // These start with server 1. Text in a solid colour is legible on the ground and on its soft colour.
    std::vector<QColor> servers, softServers;
    std::vector<QColor> marks;   // of saved connections, to choose from

    QColor state(zk::trace::ServerState state) const;
    QColor lineOf(zk::Sid sid) const;
    QColor softOf(zk::Sid sid) const;
    Qt::PenStyle dash(zk::Sid sid) const;
    bool isDark() const { return ground.lightness() < 128; }
};

const Theme& lightTheme();
const Theme& darkTheme();
const Theme& contrastTheme();
// All of them, in the order in which they follow one another.
std::span<const Theme* const> themes();
// Null: there is none of that name.
const Theme* themeNamed(const QString& name);
const Theme& themeAfter(const Theme& theme);
// The one whose ground the palette has.
const Theme& themeOf(const QPalette& palette);
QPalette paletteOf(const Theme& theme);
// A colour between two, for grounds and hairlines: 0 gives `a`, 1 gives `b`.
QColor mixed(const QColor& a, const QColor& b, double share);

} // namespace viv
