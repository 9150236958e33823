// GifWriter encodes frames of equal size as a looping animated GIF. The palette is derived from one theme.
// Each frame stores only its differences from the previous frame.
//
// In a build without giflib, isSupported() returns false and nothing is written.
#pragma once

#include "ui/common/models/theme.h"

#include <QByteArray>
#include <QHash>
#include <QImage>

#include <vector>

struct GifFileType;

namespace viv {

class GifWriter {
  public:
    static bool isSupported();

    GifWriter(QSize size, const Theme& theme);
    ~GifWriter();
    GifWriter(const GifWriter&) = delete;
    GifWriter& operator=(const GifWriter&) = delete;

    // Adds a frame in Format_RGB32, with its duration in hundredths of a second.
    void add(const QImage& picture, int hundredths);
    // Returns the encoded file, or an empty array on failure. Call this only once.
    QByteArray finish();

  private:
    using Indexes = std::vector<unsigned char>;
    Indexes indexesOf(const QImage& picture);
    unsigned char nearest(QRgb colour);
    void writePending();

    const QSize size_;
    std::vector<QRgb> colours_;
    QHash<QRgb, unsigned char> known_;
    Indexes shown_, pending_; // The pending frame is written once its duration is known.
    QImage latest_;           // The image of the pending frame.
    int hundredths_ = 0;
    bool isValid_ = true;
    QByteArray bytes_;
    GifFileType* file_ = nullptr;
};

} // namespace viv
