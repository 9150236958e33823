// The translatable texts that describe a replay and its steps.
#pragma once

#include "ui/replay/models/protocol_text.h"

#include <QCoreApplication>
#include <QString>

#include <chrono>

namespace viv {

class ReplayText {
    Q_DECLARE_TR_FUNCTIONS(ReplayText)

  public:
    // Returns what happened in a step of a replay, and why, in at most 15 words. It invalidates the result of
    // Recording::sceneAt().
    static ProtocolText::Caption captionOf(const Recording& recording, const Replay& replay,
                                           const ReplayStep& step);
    // Returns the position of a step, such as "Step 4 of 8 · round 2 · real time: 0.44 ms".
    static QString placeOf(const Replay& replay, const ReplayStep& step);
    // These return how long a reader needs for a text in English or Chinese, or for a caption.
    static std::chrono::milliseconds readingTime(const QString& text);
    static std::chrono::milliseconds readingTime(const Recording& recording, const Replay& replay,
                                                 const ReplayStep& step);
    // Returns the name of the stage to which a step belongs, such as "First votes". Successive steps can
    // have the same.
    static QString stageOf(const ReplayStep& step);
    // Returns the name of a replay, such as "Election after server 3 crashed". It does not reveal the result.
    static QString titleOf(const Replay& replay);
    // Returns the text of the banner, which has the title and how long the steps really took.
    static QString bannerOf(const Replay& replay);
    // Like zk::durationText(), but with two decimals below a millisecond, because a step can take "0.04 ms".
    static QString stepDurationText(Duration length);

  private:
    // This is defined in replay_text_writes.cpp.
    static ProtocolText::Caption writeCaption(const Recording::Write& write, const ReplayStep& step,
                                              const ElectionScene& scene);
};

} // namespace viv
