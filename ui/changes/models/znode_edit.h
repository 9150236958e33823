// ZnodeEdit is the model for editing one znode's value. It tracks the value that was read, the typed text,
// the write in flight, and changes by other clients. Widgets display it and pass it the typed text.
//
// Invariant: a write replaces only base(), and base() is a version that the user has seen. If the server has
// another version, nothing is written and versionMismatch() is emitted. Only mergeAndSave() advances base()
// to versions that the user has not seen, and it keeps their changes. Only overwrite() replaces such a
// version.
//
// Small values are decoded, checked and encoded immediately, and large ones in the background. A result is
// dropped if its input has changed in the meantime. GUI thread only.
#pragma once

#include "ui/bridge/background_task.h"
#include "ui/bridge/session.h"
#include "ui/bridge/write_permit.h"
#include "ui/changes/models/value_check.h"
#include "ui/value/models/value_document.h"
#include "undo/draft_store.h"

namespace viv {

class ViewChoices;

class ZnodeEdit : public QObject {
    Q_OBJECT

  public:
    // These are immutable and shared, because background threads read them.
    using Text = std::shared_ptr<const std::string>;
    using Document = std::shared_ptr<const ValueDocument>;

    // `choices` holds the user's "Read as" settings, and may be null.
    ZnodeEdit(Session& session, std::string path, ViewChoices* choices, QObject* parent = nullptr);

    const std::string& path() const { return path_; }
    // Returns the version that the edit is based on.
    const zk::client::Data& base() const { return base_; }
    // Returns the ACL that was read last, or an empty list if it is unknown.
    const std::vector<zk::jute::Acl>& acl() const { return acl_; }
    // Returns true once there is a base. Text that is typed before that replaces the whole value.
    bool isRead() const { return baseState_ != BaseState::Unread; }
    // Returns true if the edit was typed before the value had been read, so that saving needs a review.
    bool replacesUnseen() const { return baseState_ == BaseState::Unseen; }
    // Returns true if the last read found that the znode does not exist. The contents are kept.
    bool isDeleted() const { return server_ == ServerState::Deleted; }
    // Returns the decoded value. It is empty until the first decoding has finished.
    const ValueDocument& document() const { return *document_; }
    const Document& sharedDocument() const { return document_; }
    const Reading& reading() const { return document_->reading(); }
    // Returns the editor's contents: the text, or the bytes in the hex view.
    Text shown() const;
    bool isTyped() const { return typed_ != nullptr; }
    // Returns the parts of the typed text that are hidden from the user. They remain hidden even
    // if the edit has removed the name that identifies them as secrets.
    SecretRanges concealed() const {
        return concealedIn_.lock() == typed_ && typed_ ? concealed_ : SecretRanges();
    }
    void setConcealed(SecretRanges ranges);
    // Returns true if one of those parts is not recognised as a secret, so that other views would show it.
    bool exposesSecret() const;

    bool modified() const { return typed_ != nullptr || origin_ == Origin::Edit; }
    // Returns true if another client has changed the value since base() was read.
    bool outdated() const { return server_ == ServerState::Changed; }
    // Returns true while the value is being decoded or merged. Typing is not possible then.
    bool isBusy() const { return job_ != Job::None; }
    bool isWriting() const { return writing_ != nullptr; }
    // Returns true if the connection was lost before the response to the last read.
    bool isResponseLost() const { return read_ == ReadState::Lost; }
    bool isText() const; // True if the value can be compared line by line.

    // Reads the ACL and the value, and watches the value. Emits aclRead(), and then loaded() or readFailed().
    // An edit in progress keeps its base.
    void reload();
    // Uses a value that the user has seen elsewhere as the base, unless the edit is modified or more recent.
    void startFrom(const zk::client::Data& seen);
    // These convert an unsaved edit to and from its stored form.
    zk::undo::Draft draft() const;
    void restore(const zk::undo::Draft& draft);
    void readAcl();
    struct AclRead {
        zk::Result<zk::client::AclAndStat> acl;
    };
    // Handles a watch event. The value is not read again after our own write.
    void noticeChange();

    // Records the editor's complete contents.
    void type(std::string now);
    // Decodes the contents as `wanted`. If that succeeds, remembers only `chosen` for similar paths. Typed
    // text is converted to a new encoding. Emits decodingFailed() if the edit cannot be encoded.
    void readAs(const Reading& wanted, const ReadingChoice& chosen);
    // Forgets the choices for similar paths, and returns to automatic detection.
    void detectReading();
    void replace(zk::Buffer bytes); // Replaces the contents as an unsaved edit.
    // Like replace(), but decodes the bytes as a stored value, which may have other codecs than the current
    // one.
    void replaceWithVersion(zk::Buffer bytes);
    // Discards the edit, and shows the server's value. A write of the edit is withdrawn. If it has already
    // been sent, refused() reports that, and isWriting() remains true.
    void discard();
    // Like discard(), but keeps the edit for undoDiscard() until the value is edited again.
    void discardUndoably();
    // Restores the discarded edit with its original base. Returns false if there is none.
    bool undoDiscard();

    // Generation counters, which show whether a background result is still current.
    struct Generation {
        int edits = 0;     // Incremented when the edit is discarded.
        int documents = 0; // Incremented when the editor gets a new document.
        int bases = 0;     // Incremented when another client's value becomes the base.
    };
    // The bytes to write, and the document and text that they were encoded from. The object is shared (see
    // Ready), because it may be large.
    struct Prepared {
        zk::Buffer bytes;
        Document document;
        Text typed;
        Generation count;
    };
    using Ready = std::shared_ptr<const Prepared>;
    // prepare() encodes the contents and passes them to `then`, unless the edit is discarded first. It emits
    // refused() if encoding fails or isBusy() is true. With SyntaxErrors::Report, an edit that fails the
    // value check emits validationFailed() instead; a second call with the same text accepts the problem.
    enum class SyntaxErrors { Report, Accept };
    void prepare(QObject* receiver, std::function<void(const Ready&)> then,
                 SyntaxErrors syntaxErrors = SyntaxErrors::Report);
    // Writes run one at a time. Each emits saved(), versionMismatch() or refused().
    void write(const Ready& ready, const WritePermit& permit = {});
    void save();
    // Like save(), but replaces whichever version the server has. A recreated znode is still a conflict.
    void overwrite();
    // Recreates the deleted znode, with its type and any missing parents. creation_acl.h decides its ACL.
    void recreate(const Ready& ready);

    struct Conflict {
        zk::client::Data theirs;
        bool isText = false;                       // True if the three versions can be merged.
        std::string baseText, mineText, theirText; // JSON that can be merged by key is not reformatted.
    };
    // Reads the server's current version, and emits conflicted().
    void compare();
    // Both functions make `theirs` the base. rebase() keeps the edit, and acceptTheirs() discards it. Call
    // them only after the user has seen `theirs`.
    void rebase(const zk::client::Data& theirs);
    void acceptTheirs(const zk::client::Data& theirs);
    // Replaces the edit with the merged text. `theirs` becomes the base, and the text gets the compression
    // header, byte order mark and layout of `theirs`.
    void acceptMerged(const zk::client::Data& theirs, std::string text);
    // Like acceptMerged(), and saves the result. If the value has changed again, it is merged and saved
    // again, up to kMergeAttempts times in all. A conflict or the last failed attempt emits
    // versionMismatch().
    void mergeAndSave(const zk::client::Data& theirs, std::string text);
    static constexpr int kMergeAttempts = 50;
    // Returns true while mergeAndSave() is in progress.
    bool isMerging() const { return mergesLeft_ > 0; }
    // Prevents further attempts, and keeps the edit. A write that is in flight may still succeed. Typing and
    // discarding stop the attempts too.
    void stopMerging();

    // Returns a function that decodes bytes like this value, for comparisons. It may be called on any thread.
    std::function<std::string(const zk::Buffer&)> textDecoder() const;
    // Calls `then(work(text))`, unless the text changes before the work has finished.
    template <class Work, class Then>
    void analyse(QObject* receiver, Work work, Then then) {
        const Text now = shown();
        BackgroundTask::run(
            now->size(), receiver, [now, work = std::move(work)] { return work(*now); },
            [edit = QPointer(this), now, then = std::move(then)](auto outcome) {
                if (edit && edit->shown() == now) then(std::move(outcome));
            });
    }

  Q_SIGNALS:
    void aclRead(const viv::ZnodeEdit::AclRead& read);
    void loaded(const zk::jute::Stat& now); // Emitted after a read, with the znode's current Stat.
    void readFailed(const zk::Error& error);
    void documentChanged(); // Emitted when the editor must display new contents.
    // Emitted when modified(), outdated(), isBusy(), isWriting(), isMerging() or base() may have changed.
    void changed();
    void textEdited(); // Emitted by type().
    void decodingFailed(const QString& why);
    void validationFailed(const viv::ValueProblem& problem);
    void refused(const QString& sentence);
    void
    versionMismatch(); // Emitted if nothing was written because the server's version is no longer base().
    void conflicted(const viv::ZnodeEdit::Conflict& conflict);
    void saved();

  private:
    enum class BaseState {
        Unread,
        Seen,
        Unseen, // The user started typing before the value arrived.
    };
    enum class ServerState { SameAsBase, Changed, Deleted };
    enum class ReadState {
        Normal,
        Comparing, // The next response is compared with the edit.
        Lost,      // The value must be read again after reconnecting.
    };
    enum class Origin { Base, Edit }; // Specifies which bytes the document was decoded from.
    // The background job that produces the next document, and what then happens to the typed text.
    enum class Job { None, ReplacesTyped, KeepsTyped };
    enum class WriteKind { IfUnchanged, AnyVersion, Recreate };

    struct Decoded {
        Document document; // Null if the value cannot be decoded with these settings.
        QString why;
    };
    struct Writing {
        Ready ready;
        Document document; // The written value. Null until it has been decoded.
        WriteKind kind = WriteKind::IfUnchanged;
        bool needsReload = false; // True if a change was reported during the write.
        WriteHandle handle = {};
    };
    void receiveData(zk::client::Data read);
    void decodeBase(Job job = Job::ReplacesTyped);
    bool checkWritable(const WritePermit& permit = {});
    void setValue(const Ready& ready, WriteKind kind, const WritePermit& permit = {});
    void beginWrite(const Ready& ready, WriteKind kind);
    void decode(std::size_t bytes, std::function<Decoded()> work, Job job = Job::ReplacesTyped,
                std::function<void()> onDecoded = {});
    std::size_t rereadingCost() const;
    void setDocument(Document document, Text typed = nullptr);
    void updateOrigin();
    void resetEdit();
    bool isCurrent(const Generation& count);
    void onWriteResponse(const zk::Result<zk::jute::Stat>& result);
    void finishWrite();
    void renewWatch();
    void buildConflict(const zk::client::Data& theirs);
    void mergeAgain(const Conflict& conflict);
    // `merge` runs on any thread. It returns nothing if there is a conflict.
    void applyMerge(const zk::client::Data& theirs, std::function<std::optional<std::string>()> merge);
    void abandonMerge();
    std::size_t size() const;

    Session& session_;
    const std::string path_;
    ViewChoices* const choices_;
    zk::client::Data base_;
    std::vector<zk::jute::Acl> acl_;
    Document document_ = std::make_shared<ValueDocument>(); // It is decoded from base_ or from the edit.
    Text typed_;                                            // Null if nothing has been typed.
    Text accepted_;                                         // The text whose syntax error was last reported.
    std::optional<zk::undo::Draft> discarded_;
    SecretRanges concealed_;
    std::weak_ptr<const std::string> concealedIn_; // The text to which concealed_ refers.
    BaseState baseState_ = BaseState::Unread;
    ServerState server_ = ServerState::SameAsBase;
    ReadState read_ = ReadState::Normal;
    Origin origin_ = Origin::Base;
    Job job_ = Job::None;
    int decoding_ = 0;   // The number of the latest decoding job.
    int mergesLeft_ = 0; // The remaining attempts of mergeAndSave(), including the one in progress.
    Generation generation_;
    std::shared_ptr<Writing> writing_,
        written_; // written_ holds a completed write until finishWrite() has run.
    Ready next_;  // A save that waits for the write in flight.
};

} // namespace viv
