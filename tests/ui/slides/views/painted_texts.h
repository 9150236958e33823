// Records the texts that a widget really paints, and finds those that an audience could not read. It does not
// depend on how the widget computes its layout.
#pragma once

#include <QFontInfo>
#include <QFontMetricsF>
#include <QPaintEngine>
#include <QPainter>
#include <QWidget>

#include <vector>

namespace viv::test {

struct PaintedText {
    QString text;
    QRectF ink;       // The extent of the characters, in pixels of the widget.
    double pixelSize; // The font's size on the screen.
};

class TextRecorder : public QPaintDevice, private QPaintEngine {
  public:
    static std::vector<PaintedText> of(QWidget& widget) {
        TextRecorder recorder(widget);
        widget.render(&recorder);
        return recorder.texts_;
    }

  private:
    explicit TextRecorder(const QWidget& widget) : QPaintEngine(AllFeatures), widget_(widget) {}

    QPaintEngine* paintEngine() const override { return engine_; }
    int metric(PaintDeviceMetric what) const override {
        switch (what) {
        case PdmWidth: return widget_.width();
        case PdmHeight: return widget_.height();
        case PdmDepth: return 32;
        case PdmDpiX:
        case PdmDpiY:
        case PdmPhysicalDpiX:
        case PdmPhysicalDpiY: return widget_.logicalDpiX();
        case PdmDevicePixelRatio: return 1;
        case PdmDevicePixelRatioScaled: return int(devicePixelRatioFScale());
        default: return 0;
        }
    }
    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState&) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}
    void drawTextItem(const QPointF& baseline, const QTextItem& item) override {
        if (item.text().trimmed().isEmpty()) return;
        const double size = QFontInfo(item.font()).pixelSize();
        const QRectF ink(baseline.x(), baseline.y() - 0.75 * size, item.width(), 0.9 * size);
        const QTransform transform = painter()->deviceTransform();
        texts_.push_back({item.text(), transform.mapRect(ink), size * transform.m22()});
    }

    const QWidget& widget_;
    QPaintEngine* const engine_ = this;
    std::vector<PaintedText> texts_;
};

// Returns true if the rectangles share more than an edge.
inline bool coverEachOther(const QRectF& one, const QRectF& other) {
    const QRectF both = one & other;
    return both.width() > 1 && both.height() > 1;
}

// Returns the least size of a text in pixels per 720 lines. The state in a disc is also shown by its colour.
inline double leastTextSize(const QString& text) {
    static const QStringList kStates =
        QStringLiteral("LOOKING LEADING FOLLOWING OBSERVING STOPPED CRASHED PAUSED").split(u' ');
    return kStates.contains(text) ? 11 : 22;
}

// Describes each text that is smaller than that, is clipped, or covers another.
inline QStringList unreadableTexts(QWidget& screen) {
    const std::vector<PaintedText> texts = TextRecorder::of(screen);
    const QRectF area = QRectF(screen.rect()).adjusted(-1, -1, 1, 1);
    QStringList faults;
    if (texts.empty()) faults += QStringLiteral("nothing is painted");
    for (auto one = texts.begin(); one != texts.end(); ++one) {
        if (one->pixelSize < leastTextSize(one->text) * screen.height() / 720 - 0.1)
            faults += QStringLiteral("too small: %1").arg(one->text);
        if (!area.contains(one->ink)) faults += QStringLiteral("clipped: %1").arg(one->text);
        for (auto other = texts.begin(); other != one; ++other)
            if (coverEachOther(one->ink, other->ink))
                faults += QStringLiteral("overlap: %1 | %2").arg(one->text, other->text);
    }
    return faults;
}

} // namespace viv::test
