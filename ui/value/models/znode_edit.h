// ZnodeEdit: the edit of one znode's value: what was read, what is typed, what is being written, and what
// somebody else has made of it meanwhile. Widgets show it and tell it what is typed.
//
// What is always true: a value is written over base() and nothing else, and base() is what somebody has had
// before their eyes. Where something else stands there by now, nothing is written, and overtaken() is told.
// Only mergeAndSave() advances base() to versions that the user has not seen, and it keeps their changes.
//
// Small values are decoded, checked and encoded at once, large ones beside the GUI thread; an outcome counts
// only while what it was made of still stands. GUI thread only.
#pragma once

#include "ui/bridge/beside.h"
#include "ui/bridge/session.h"
#include "ui/value/models/value_document.h"

namespace viv {

class ViewChoices;

class ZnodeEdit : public QObject {
    Q_OBJECT

  public:
    // Shared with the threads that work on it.
    using Text = std::shared_ptr<const std::string>;
    using Document = std::shared_ptr<const ValueDocument>;

    // `choices`: how somebody chose to look at such values; may be null.
    ZnodeEdit(Session& session, std::string path, ViewChoices* choices, QObject* parent = nullptr);

    const std::string& path() const { return path_; }
    // What was read, and what the edit stands on.
    const zk::client::Data& base() const { return base_; }
    // How the value is shown; empty until it has been decoded for the first time.
    const ValueDocument& document() const { return *document_; }
    const Reading& reading() const { return document_->reading(); }
    // What stands in the editor: the text, or the bytes where they are shown in hex. And whether that was
    // typed.
    Text shown() const;
    bool isTyped() const { return typed_ != nullptr; }

    bool modified() const { return typed_ != nullptr || !isOfBase_; }
    bool outdated() const {
        return outdated_;
    } // somebody else has changed the value, and this stands on the old one
    bool underWay() const { return underWay_; } // the value is being decoded; nothing can be typed meanwhile
    bool isWriting() const { return writing_ != nullptr; }
    bool lost() const { return lost_; } // the connection went before the answer came
    bool isText() const;                // it can be compared line by line

    // Asks for the ACL and the value, which is watched from then on: aclRead(), then came() or unreadable().
    // An edit that has begun keeps what it stands on.
    void reload();
    void readAcl();
    struct AclRead {
        zk::Result<zk::client::AclAndStat> acl;
    };
    // The watch has fired. After a write of our own nothing is read again.
    void noticeChange();

    // All that stands in the editor now.
    void type(std::string now);
    // Reads what stands there otherwise, and remembers that for such paths; null: forgets it, and reads it as
    // it looks. notReadSo() tells where that cannot be.
    void readAs(const std::optional<Reading>& wanted);
    void replace(zk::Buffer bytes); // as an edit
    void discard();                 // back to what the server has

    // What has been replaced by something else so far, each counted: by it one sees whether an outcome still
    // stands.
    struct Count {
        int edits = 0;     // discarded
        int documents = 0; // read anew, and put into the editor
        int bases = 0;     // written by somebody else
    };
    // Bytes that can be written, and what they were made of. Shared, since they may be many.
    struct Prepared {
        zk::Buffer bytes;
        Document document;
        Text typed;
        Count count;
    };
    using Ready = std::shared_ptr<const Prepared>;
    // `then` gets what stands there now, unless the edit is discarded meanwhile. Where it cannot be encoded,
    // refused() tells. What was whole JSON, XML or the like and is not any more is not to be written by the
    // way: faulty() tells, and the same text once more is what somebody wants.
    enum class Faults { AreTold, AreTaken };
    void prepare(QObject* receiver, std::function<void(const Ready&)> then, Faults faults = Faults::AreTold);
    // One after the other. saved(), overtaken() or refused() follows.
    void write(const Ready& ready);
    void save();

    struct Conflict {
        zk::client::Data theirs;
        bool isText = false;                       // the three can be brought together
        std::string baseText, mineText, theirText; // JSON that can be merged by key has its stored layout.
    };
    // Reads what has come in between: conflicted() follows.
    void compare();
    // It has been looked at: the edit stands on it from now on, or gives way to it.
    void standOn(const zk::client::Data& theirs);
    void giveWayTo(const zk::client::Data& theirs);
    // Replaces the edit with the merged text. It is based on `theirs`, and has its compression header, byte
    // order mark and layout.
    void takeMerged(const zk::client::Data& theirs, std::string text);
    // Like takeMerged(), and saves the result. If the value has changed again, it is merged and saved again,
    // up to kMergeAttempts times in all. A conflict or the last failed attempt emits overtaken().
    void mergeAndSave(const zk::client::Data& theirs, std::string text);
    static constexpr int kMergeAttempts = 50;
    // Returns true while mergeAndSave() is in progress.
    bool isMerging() const { return mergesLeft_ > 0; }
    // Prevents further attempts, and keeps the edit. A write that is in flight may still succeed. Typing and
    // discarding stop the attempts too.
    void stopMerging();

    // Makes any bytes text, as this value is read, for comparing. On any thread.
    std::function<std::string(const zk::Buffer&)> wording() const;
    // `then(work(text))`, unless another text stands there by then.
    template <class Work, class Then>
    void study(QObject* receiver, Work work, Then then) {
        const Text now = shown();
        workOn(
            now->size(), receiver, [now, work = std::move(work)] { return work(*now); },
            [edit = QPointer(this), now, then = std::move(then)](auto outcome) {
                if (edit && edit->shown() == now) then(std::move(outcome));
            });
    }

  Q_SIGNALS:
    void aclRead(const viv::ZnodeEdit::AclRead& read);
    void came(const zk::jute::Stat& now); // that of base(), unless the edit is outdated
    void unreadable(const zk::Error& error);
    void documentChanged(); // another text, or other bytes, are to be shown
    void changed();         // modified(), outdated(), underWay(), isWriting(), isMerging() or base()
    void notReadSo(const QString& why);
    void faulty(const viv::Fault& fault);
    void refused(const QString& sentence);
    void overtaken(); // nothing was written: the value is not base() any more
    void conflicted(const viv::ZnodeEdit::Conflict& conflict);
    void saved();

  private:
    struct Decoded {
        Document document; // null: it cannot be read so
        QString why;
    };
    struct Writing {
        Ready ready;
        Document document; // what was written, as it is read from now on; null until it is decoded
    };
    void take(zk::client::Data read);
    void decodeBase();
    void decode(std::size_t bytes, std::function<Decoded()> work);
    void setDocument(Document document);
    void giveUp();
    bool stands(const Count& count);
    void answered(const zk::Result<zk::jute::Stat>& result);
    void settle();
    void leaveWatch();
    void lookAt(const zk::client::Data& theirs);
    void mergeAgain(const Conflict& conflict);
    // `merge` runs on any thread. It returns nothing if there is a conflict.
    void applyMerge(const zk::client::Data& theirs, std::function<std::optional<std::string>()> merge);
    void abandonMerge();
    std::size_t size() const;

    Session& session_;
    const std::string path_;
    ViewChoices* const choices_;
    zk::client::Data base_;
    Document document_ = std::make_shared<ValueDocument>(); // of base_, or of an edit that was read anew
    Text typed_;                                            // in its place; null: nothing is
    Text accepted_;                                         // has a fault that somebody was told of
    bool isRead_ = false, isOfBase_ = true, outdated_ = false, underWay_ = false, lost_ = false;
    bool comparing_ = false, noticed_ = false;
    int decoding_ = 0;   // the newest one
    int mergesLeft_ = 0; // The attempts of mergeAndSave(), including the one in progress.
    Count count_;
    std::shared_ptr<Writing> writing_, written_; // written_: until what is shown counts as read
    Ready next_;                                 // what was saved while another write was under way
};

} // namespace viv
