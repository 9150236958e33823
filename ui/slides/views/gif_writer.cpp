#include "ui/slides/views/gif_writer.h"

#include "ui/diagram/models/canvas.h"
#include "ui/diagram/models/frame_painter.h"

#ifdef VIV_GIF
#include <gif_lib.h>
#endif

#include <algorithm>
#include <array>
#include <cstring>
#include <limits>
#include <utility>

namespace viv {

#ifdef VIV_GIF

namespace {

constexpr std::size_t kColours = 256;
constexpr unsigned char kSame = kColours - 1; // Transparent: the pixel is unchanged from the previous frame.
constexpr int kTransitions = 6;               // The number of shades between two colours, for antialiasing.

int append(GifFileType* file, const GifByteType* bytes, int count) {
    static_cast<QByteArray*>(file->UserData)->append(reinterpret_cast<const char*>(bytes), count);
    return count;
}

// Returns the palette: each colour of the theme, and its blends with each background colour.
std::vector<QRgb> coloursOf(const Theme& theme) {
    std::vector<QRgb> all;
    const auto add = [&all](const QColor& colour) {
        if (all.size() + 1 < kColours && std::ranges::find(all, colour.rgb()) == all.end())
            all.push_back(colour.rgb());
    };

    const std::array drawn{theme.text,      theme.quiet,   theme.line,    theme.accent,  theme.leading,
                           theme.following, theme.looking, theme.crashed, theme.stopped, theme.observing};
    for (const QColor& ground : {theme.ground, theme.raised})
        add(ground);
    for (const QColor& colour : drawn)
        add(colour);

    for (const QColor& ground : {theme.ground, theme.raised})
        for (const QColor& colour : drawn)
            for (int step = 1; step < kTransitions; ++step)
                add(mixed(ground, colour, double(step) / kTransitions));
    for (zk::Sid sid = 1; sid <= 9; ++sid) {
        add(theme.softOf(sid));
        for (int step = 1; step <= kTransitions; ++step)
            add(colourOf({hueOfCandidate(sid), 100 * step / kTransitions}, theme));
    }

    // Diagrams fill their boxes with pale tints, for which the nearest of those blends may be a grey.
    for (const QColor& colour : drawn)
        for (int percent = 6; percent <= 20; percent += 2)
            add(mixed(theme.ground, colour, percent / 100.0));
    return all;
}

} // namespace

bool GifWriter::isSupported() {
    return true;
}

GifWriter::GifWriter(QSize size, const Theme& theme) : size_(size), colours_(coloursOf(theme)) {
    int wrong = 0;
    file_ = EGifOpen(&bytes_, append, &wrong);
    if (file_ == nullptr) return;
    EGifSetGifVersion(file_, true);

    std::array<GifColorType, kColours> table{};
    for (std::size_t each = 0; each < colours_.size(); ++each)
        table[each] = {GifByteType(qRed(colours_[each])), GifByteType(qGreen(colours_[each])),
                       GifByteType(qBlue(colours_[each]))};
    ColorMapObject* const map = GifMakeMapObject(int(kColours), table.data());
    isValid_ = EGifPutScreenDesc(file_, size.width(), size.height(), 8, 0, map) == GIF_OK;
    GifFreeMapObject(map);

    // Makes the animation loop forever.
    const std::array<GifByteType, 3> loops{1, 0, 0};
    isValid_ = isValid_ && EGifPutExtensionLeader(file_, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
               EGifPutExtensionBlock(file_, 11, "NETSCAPE2.0") == GIF_OK &&
               EGifPutExtensionBlock(file_, int(loops.size()), loops.data()) == GIF_OK &&
               EGifPutExtensionTrailer(file_) == GIF_OK;
}

GifWriter::~GifWriter() {
    int wrong = 0;
    if (file_ != nullptr) EGifCloseFile(file_, &wrong);
}

unsigned char GifWriter::nearest(QRgb colour) {
    const auto known = known_.constFind(colour);
    if (known != known_.constEnd()) return *known;
    const auto distance = [colour](QRgb other) {
        const int red = qRed(colour) - qRed(other), green = qGreen(colour) - qGreen(other),
                  blue = qBlue(colour) - qBlue(other);
        return red * red + green * green + blue * blue;
    };
    const auto found = std::ranges::min_element(colours_, {}, distance);
    return known_[colour] = static_cast<unsigned char>(found - colours_.begin());
}

// Converts only the rows that differ from the latest image.
GifWriter::Indexes GifWriter::indexesOf(const QImage& picture) {
    const auto width = std::size_t(size_.width());
    Indexes made = pending_;
    made.resize(width * std::size_t(size_.height()));

    QRgb last = 0;
    unsigned char index = nearest(last);
    for (int y = 0; y < size_.height(); ++y) {
        const auto* const line = reinterpret_cast<const QRgb*>(picture.constScanLine(y));
        if (!latest_.isNull() && std::memcmp(line, latest_.constScanLine(y), width * sizeof(QRgb)) == 0)
            continue;

        unsigned char* const row = &made[std::size_t(y) * width];
        for (std::size_t x = 0; x < width; ++x) {
            if (line[x] != last) index = nearest(last = line[x]);
            row[x] = index;
        }
    }
    return made;
}

void GifWriter::add(const QImage& picture, int hundredths) {
    if (file_ == nullptr || picture.size() != size_) return;
    Indexes next = indexesOf(picture);
    latest_ = picture;
    if (next != pending_) {
        writePending();
        pending_ = std::move(next);
    }
    hundredths_ += hundredths;
}

void GifWriter::writePending() {
    if (pending_.empty() || !isValid_) return;

    const int width = size_.width(), height = size_.height();
    const auto at = [width](int x, int y) { return std::size_t(y) * std::size_t(width) + std::size_t(x); };
    const bool isFirst = shown_.empty();

    // Only the rectangle that differs from the previous image is written.
    int left = 0, top = 0, right = width - 1, bottom = height - 1;
    if (!isFirst) {
        left = width;
        top = height;
        right = bottom = -1;
        for (int y = 0; y < height; ++y) {
            const unsigned char *const now = &pending_[at(0, y)], *const before = &shown_[at(0, y)];
            if (std::memcmp(now, before, std::size_t(width)) == 0) continue;

            top = std::min(top, y);
            bottom = y;
            for (int x = 0; x < width; ++x)
                if (now[x] != before[x]) {
                    left = std::min(left, x);
                    right = std::max(right, x);
                }
        }
    }

    GraphicsControlBlock control{};
    control.DisposalMode = DISPOSE_DO_NOT;
    control.DelayTime = std::min(hundredths_, int(std::numeric_limits<std::uint16_t>::max()));
    control.TransparentColor = isFirst ? NO_TRANSPARENT_COLOR : int(kSame);
    std::array<GifByteType, 4> extension{};
    EGifGCBToExtension(&control, extension.data());
    isValid_ =
        EGifPutExtension(file_, GRAPHICS_EXT_FUNC_CODE, int(extension.size()), extension.data()) == GIF_OK &&
        EGifPutImageDesc(file_, left, top, right - left + 1, bottom - top + 1, false, nullptr) == GIF_OK;

    Indexes line(std::size_t(right - left + 1));
    for (int y = top; isValid_ && y <= bottom; ++y) {
        const unsigned char* const now = &pending_[at(left, y)];
        const unsigned char* const before = isFirst ? nullptr : &shown_[at(left, y)];
        unsigned char* const out = line.data();
        for (int x = 0; x <= right - left; ++x)
            out[x] = before != nullptr && now[x] == before[x] ? kSame : now[x];
        isValid_ = EGifPutLine(file_, line.data(), int(line.size())) == GIF_OK;
    }

    shown_ = std::exchange(pending_, {});
    hundredths_ = 0;
}

QByteArray GifWriter::finish() {
    if (file_ == nullptr) return {};
    writePending();
    int wrong = 0;
    const bool closed = EGifCloseFile(std::exchange(file_, nullptr), &wrong) == GIF_OK;
    return isValid_ && closed ? bytes_ : QByteArray();
}

#else

bool GifWriter::isSupported() {
    return false;
}
GifWriter::GifWriter(QSize size, const Theme&) : size_(size) {}
GifWriter::~GifWriter() = default;
void GifWriter::add(const QImage&, int) {}
QByteArray GifWriter::finish() {
    return {};
}

#endif

} // namespace viv
