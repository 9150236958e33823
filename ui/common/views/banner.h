// A banner is a strip with a message that appears without taking the focus. Screen readers announce the text
// of its labels when it appears and when that text changes. Use these functions on the GUI thread only.
#pragma once

class QWidget;

namespace viv {

enum class BannerText {
    Static,   // Every change is announced.
    Counting, // The text has a running time or count. Each wording is announced once, whatever its numbers.
};

// Gives a QFrame the style of a warning banner, and has it announced.
void markAsBanner(QWidget& frame, BannerText kind = BannerText::Static);
// Has a banner announced without changing its style.
void announceAsBanner(QWidget& banner, BannerText kind = BannerText::Static);
// Returns a banner's warning icon, which follows the theme. `size` is in pixels, and `parent` owns the icon.
QWidget* makeWarningIcon(int size, QWidget* parent);

} // namespace viv
