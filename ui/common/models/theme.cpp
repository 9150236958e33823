#include "ui/common/models/theme.h"

#include <QGuiApplication>

#include <algorithm>
#include <array>
#include <cmath>

namespace viv {

using zk::trace::ServerState;

QColor mixed(const QColor& a, const QColor& b, double share) {
    const auto between = [share](double from, double to) { return float(from + (to - from) * share); };
    return QColor::fromRgbF(between(a.redF(), b.redF()), between(a.greenF(), b.greenF()),
                            between(a.blueF(), b.blueF()));
}

QColor Theme::state(ServerState state) const {
    switch (state) {
    case ServerState::Leading:
    case ServerState::Standalone: return leading;
    case ServerState::Following: return following;
    case ServerState::Observing: return observing;
    case ServerState::Looking: return looking;
    case ServerState::Stopped:
    case ServerState::Paused: return stopped;
    case ServerState::Crashed: return crashed;
    }
    return stopped;
}

// Server 0 has the last colour.
static QColor colourOfServer(const std::vector<QColor>& colours, zk::Sid sid) {
    return colours[(std::size_t(std::max<zk::Sid>(sid, 0)) + colours.size() - 1) % colours.size()];
}

QColor Theme::lineOf(zk::Sid sid) const {
    return colourOfServer(servers, sid);
}

QColor Theme::softOf(zk::Sid sid) const {
    return colourOfServer(softServers, sid);
}

Qt::PenStyle Theme::dash(zk::Sid sid) const {
    static constexpr std::array kDashes{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine,
                                        Qt::DashDotDotLine};
    return sid < 1 ? kDashes.back() : kDashes[std::size_t(sid - 1) / servers.size() % kDashes.size()];
}

const Theme& lightTheme() {
    static const Theme theme{
        .name = QStringLiteral("light"),
        .ground = 0xFFFFFF,
        .raised = 0xF6F7F9,
        .line = 0xDDE1E6,
        .text = 0x1B1F24,
        .quiet = 0x5B6570,
        .accent = 0x0067A5,
        .onAccent = 0xFFFFFF,
        .selection = 0xDCEBF6,
        .hover = 0xEEF2F6,
        .leading = 0x00785A,
        .following = 0x0067A5,
        .observing = 0x6A51A3,
        .looking = 0x995900,
        .stopped = 0x6B7280,
        .crashed = 0xB93A0E,
        .servers = {0x007558, 0xAB4A08, 0x0B6BB0, 0xB0307A, 0x6543B8, 0x4A5410, 0x0B4654, 0x633B2C, 0x2B2F85},
        .softServers = {0xD8EFE7, 0xFBE5D3, 0xDAEBF8, 0xF8DEEA, 0xE7E0F7, 0xE9EDCB, 0xD3EBF0, 0xF1E3DB,
                        0xDEE0F7},
        // After Okabe and Ito, darkened where they would not stand out on white; no yellow.
        .marks = {0x1B1F24, 0x0072B2, 0xC25400, 0x00805E, 0xAF4E88, 0x946200, 0x6F4BC8},
    };
    return theme;
}

const Theme& darkTheme() {
    static const Theme theme{
        .name = QStringLiteral("dark"),
        .ground = 0x16191D,
        .raised = 0x1E2227,
        .line = 0x2E343B,
        .text = 0xE8EAED,
        .quiet = 0x9AA3AF,
        .accent = 0x5AB4F0,
        .onAccent = 0x10141A,
        .selection = 0x1F3A4F,
        .hover = 0x262C33,
        .leading = 0x34C79B,
        .following = 0x5AB4F0,
        .observing = 0xB39DDB,
        .looking = 0xF2B134,
        .stopped = 0x9AA3AF,
        .crashed = 0xFF8A5C,
        .servers = {0x4FC4A0, 0xF0A060, 0x6CB8F0, 0xF080BC, 0xA98CF5, 0xC9D67A, 0x9FE3EA, 0xE8C7A8, 0xD9C8FF},
        .softServers = {0x183A33, 0x422F20, 0x1C364B, 0x42263A, 0x302A4C, 0x353B22, 0x233E44, 0x3A312C,
                        0x39354C},
        // After Okabe and Ito; no black.
        .marks = {0xE8EAED, 0x56B4E9, 0xFF8A4C, 0x2CC295, 0xE08FBE, 0xF0E442, 0xB7A2FF},
    };
    return theme;
}

const Theme& contrastTheme() {
    static const Theme theme{
        .name = QStringLiteral("contrast"),
        .ground = Qt::black,
        .raised = Qt::black,
        .line = 0xB8BEC6,
        .text = 0xFFFFFF,
        .quiet = 0xE2E6EA,
        .accent = 0xFFE14D,
        .onAccent = Qt::black,
        .selection = 0x123A66,
        .hover = 0x2A2A2A,
        .leading = 0x3DF2B8,
        .following = 0x7CC8FF,
        .observing = 0xD3BFFF,
        .looking = 0xFFC440,
        .stopped = 0xC9D0D8,
        .crashed = 0xFF9B70,
        .servers = {0x4FD6AC, 0xFFA95E, 0x6CC0FF, 0xFF85C6, 0xB394FF, 0xE3EE7A, 0x8CF0FA, 0xF58A80, 0xFFD0D8},
        .softServers = {0x0D221C, 0x291B0F, 0x111F29, 0x291520, 0x1D1829, 0x242614, 0x162628, 0x271614,
                        0x292123},
        .marks = {0xFFFFFF, 0x6CC6FF, 0xFF9B70, 0x3DF2B8, 0xF2A6D2, 0xF7EC59, 0xCDBEFF},
    };
    return theme;
}

std::span<const Theme* const> themes() {
    static const std::array<const Theme*, 3> all{&lightTheme(), &darkTheme(), &contrastTheme()};
    return all;
}

const Theme* themeNamed(const QString& name) {
    const auto found = std::ranges::find(themes(), name, [](const Theme* theme) { return theme->name; });
    return found == themes().end() ? nullptr : *found;
}

const Theme& themeAfter(const Theme& theme) {
    const auto at = std::ranges::find(themes(), &theme);
    const std::size_t next = std::size_t(at - themes().begin()) + 1;
    return *themes()[next % themes().size()];
}

const Theme& themeOf(const QPalette& palette) {
    QColor ground = palette.color(QPalette::Base);
    // The style sheet gives some widgets, such as tool buttons, a transparent background.
    if (ground.alpha() == 0) ground = QGuiApplication::palette().color(QPalette::Base);
    for (const Theme* theme : themes())
        if (theme->ground == ground) return *theme;
    return ground.lightness() < 128 ? darkTheme() : lightTheme();
}

QPalette paletteOf(const Theme& theme) {
    QPalette palette;
    palette.setColor(QPalette::Window, theme.raised);
    palette.setColor(QPalette::WindowText, theme.text);
    palette.setColor(QPalette::Base, theme.ground);
    palette.setColor(QPalette::AlternateBase, theme.raised);
    palette.setColor(QPalette::Text, theme.text);
    palette.setColor(QPalette::PlaceholderText, theme.quiet);
    palette.setColor(QPalette::Button, theme.raised);
    palette.setColor(QPalette::ButtonText, theme.text);
    palette.setColor(QPalette::BrightText, theme.crashed);
    palette.setColor(QPalette::ToolTipBase, theme.raised);
    palette.setColor(QPalette::ToolTipText, theme.text);
    palette.setColor(QPalette::Highlight, theme.selection);
    palette.setColor(QPalette::HighlightedText, theme.text);
    palette.setColor(QPalette::Link, theme.accent);
    palette.setColor(QPalette::LinkVisited, theme.accent);
    palette.setColor(QPalette::Light, theme.raised);
    palette.setColor(QPalette::Midlight, theme.line);
    palette.setColor(QPalette::Mid, theme.line);
    palette.setColor(QPalette::Dark, theme.line);
    palette.setColor(QPalette::Shadow, theme.line);
    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::HighlightedText})
        palette.setColor(QPalette::Disabled, role, mixed(theme.quiet, theme.raised, 0.45));
    return palette;
}

} // namespace viv
