// GifWriter: pictures of one size, one after another, as an animated GIF that begins again at its end. All
// have the colours of one theme; of each picture only what differs from the one before is written.
//
// Where this was built without giflib, isBuilt() is false and nothing is written.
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
    static bool isBuilt();

    GifWriter(QSize size, const Theme& theme);
    ~GifWriter();
    GifWriter(const GifWriter&) = delete;
    GifWriter& operator=(const GifWriter&) = delete;

    // Format_RGB32, shown for so many hundredths of a second.
    void add(const QImage& picture, int hundredths);
    // The whole file, once; empty where it could not be made.
    QByteArray finish();

  private:
    using Indexes = std::vector<unsigned char>;
    Indexes indexesOf(const QImage& picture);
    unsigned char nearest(QRgb colour);
    void writePending();

    const QSize size_;
    std::vector<QRgb> colours_;
    QHash<QRgb, unsigned char> known_;
    Indexes shown_, pending_; // the pending one is written once it is known for how long it stands
    int hundredths_ = 0;
    bool sound_ = true;
    QByteArray bytes_;
    GifFileType* file_ = nullptr;
};

} // namespace viv
