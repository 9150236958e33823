#include "ui/changes/models/znode_edit.h"

#include "formats/json_merge.h"
#include "lines/value_merge.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/requests.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/deferred_creation.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/seen_versions.h"
#include "ui/changes/models/value_history.h"
#include "ui/value/models/hex_text.h"
#include "ui/value/models/view_choices.h"

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;

static std::size_t sizeOf(const zk::Buffer& bytes) {
    return bytes ? bytes->size() : 0;
}

// Returns the bytes to write if the document's text is replaced with `typed`.
static BytesOrWhy bytesOf(const ValueDocument& document, const ZnodeEdit::Text& typed) {
    if (!typed) return {document.raw().value_or(""), {}};
    if (document.reading().face != Face::Hex) return document.ofText(*typed);
    if (!document.bytesLockedBecause().isEmpty()) return {{}, document.bytesLockedBecause()};
    return {document.ofContent(*typed).value_or(""), {}};
}

// Returns the bytes to decode as `wanted`. Typed text keeps its characters if the encoding changes.
static BytesOrWhy bytesToReadAs(const Reading& wanted, const ValueDocument& document,
                                const ZnodeEdit::Text& typed) {
    if (!typed) return {document.raw(), {}};

    const Reading& now = document.reading();
    const bool convertsText = now.face == Face::Text && now.codecs.format == nullptr &&
                              wanted.face == Face::Text && wanted.codecs == now.codecs &&
                              wanted.encoding != now.encoding;
    if (!convertsText) return bytesOf(document, typed);

    BytesOrWhy content = encoded(document.storedText(*typed), {}, wanted.encoding);
    if (content.bytes) content.bytes = document.ofContent(*content.bytes).value_or("");
    return content;
}

// Returns true if the server's value already has the contents of the edit.
static bool isEditStored(const ValueDocument& document, const ZnodeEdit::Text& typed,
                         const zk::Buffer& stored) {
    if (const BytesOrWhy edited = bytesOf(document, typed); edited && edited.bytes == stored) return true;
    if (!typed || document.reading().face != Face::Text) return false;

    const ValueDocument other(stored, document.reading());
    return other.textLockedBecause().isEmpty() && other.text() == *typed;
}

namespace {

struct MergedValue {
    ZnodeEdit::Document document; // Null after a conflict or an error.
    QString error;                // Why the text could not be encoded.
    std::optional<ValueProblem> problem;
};

MergedValue mergedValueOf(const std::string& path, const std::optional<std::string>& text,
                          const ValueDocument& theirs) {
    if (!text) return {};
    const BytesOrWhy bytes = theirs.ofText(*text);
    if (!bytes) return {nullptr, bytes.why, {}};
    const auto document = std::make_shared<const ValueDocument>(bytes.bytes, theirs.reading());
    return {document,
            {},
            problemOfEdit(path, theirs, &document->text(), theirs.raw(), bytes.bytes, decoderFor(nullptr))};
}

} // namespace

ZnodeEdit::ZnodeEdit(Session& session, std::string path, ViewChoices* choices, QObject* parent)
    : QObject(parent), session_(session), path_(std::move(path)), choices_(choices) {
    if (choices_ == nullptr) return;
    connect(&choices_->rules(), &CodecRules::changed, this, [this] {
        if (isRead() && !modified() && !isWriting()) decodeBase();
    });
}

ZnodeEdit::Text ZnodeEdit::shown() const {
    if (typed_) return typed_;
    return {document_, reading().face == Face::Hex ? &document_->content() : &document_->text()};
}

bool ZnodeEdit::isText() const {
    return reading().face == Face::Text && document_->textLockedBecause().isEmpty();
}

std::size_t ZnodeEdit::size() const {
    return std::max({shown()->size(), sizeOf(document_->raw()), sizeOf(base_.bytes)});
}

void ZnodeEdit::reload() {
    if (isResponseLost()) read_ = ReadState::Normal;
    readAcl(); // Responses arrive in order, so the ACL is known when the value arrives.
    session_.data(path_, true, this, [this](zk::Result<zk::client::Data> result) {
        if (result) return receiveData(std::move(*result));

        if (read_ == ReadState::Comparing) stopMerging();
        const bool isLost = zk::client::toErrorCode(result.error()) == ErrorCode::ConnectionLoss;
        read_ = isLost ? ReadState::Lost : ReadState::Normal;
        if (zk::client::is(result.error(), ErrorCode::NoNode)) {
            server_ = ServerState::Deleted;
            renewWatch();
            Q_EMIT changed();
        }
        Q_EMIT readFailed(result.error());
    });
}

void ZnodeEdit::readAcl() {
    session_.acl(path_, this, [this](const zk::Result<zk::client::AclAndStat>& result) {
        if (result && isSameValue(result->stat, base_.stat)) base_.stat = result->stat;
        if (result) acl_ = result->acl;
        Q_EMIT aclRead({result});
    });
}

void ZnodeEdit::noticeChange() {
    if (writing_)
        writing_->needsReload = true;
    else
        reload();
}

void ZnodeEdit::receiveData(zk::client::Data read) {
    const zk::jute::Stat now = read.stat;
    ValueHistory::of(session_).record(path_, read.bytes, now);
    const bool comparing = read_ == ReadState::Comparing;
    if (comparing) read_ = ReadState::Normal;
    if (isDeleted()) server_ = ServerState::Changed;

    if (writing_) {
        writing_->needsReload = true; // This may be our own write, whose result has not arrived yet.
    } else if (isRead() && modified() && !isSameValue(now, base_.stat)) {
        // Never replace text that the user is editing. Saving will show both versions.
        server_ = ServerState::Changed;
        BackgroundTask::run(
            std::max(size(), read.bytes ? decodingCostOf(*read.bytes) : 0), this,
            [document = document_, typed = typed_, stored = read.bytes] {
                return isEditStored(*document, typed, stored);
            },
            [this, read, comparing, text = shown(), bases = generation_.bases](bool isStored) {
                const bool isSameEdit = text == shown() && bases == generation_.bases && modified();
                if (isStored && isSameEdit && !isWriting() && !isBusy()) {
                    acceptTheirs(read);
                    reload(); // The value may have changed again during the comparison.
                } else if (comparing) {
                    buildConflict(read);
                }
            });
    } else {
        if (comparing) stopMerging();
        const bool isNew = !isRead() || read.bytes != base_.bytes;
        if (!isSameValue(now, base_.stat)) ++generation_.bases;
        base_ = std::move(read);
        server_ = ServerState::SameAsBase;
        SeenVersions::of(session_).record(SeenVersions::Part::Value, path_, now);
        if (isNew) {
            baseState_ = isTyped() ? BaseState::Unseen : BaseState::Seen;
            decodeBase(Job::KeepsTyped); // The Children tab accepts text before the value has been decoded.
        }
    }
    Q_EMIT loaded(now);
}

void ZnodeEdit::startFrom(const zk::client::Data& seen) {
    if (!modified() && (!isRead() || seen.stat.mzxid > base_.stat.mzxid)) receiveData(seen);
}

zk::undo::Draft ZnodeEdit::draft() const {
    using Kind = zk::undo::Draft::Kind;
    zk::undo::Draft draft{reading().face == Face::Hex ? Kind::Bytes : Kind::Text,
                          {path_, base_.bytes, acl_, base_.stat},
                          {path_, document_->raw(), {}}};
    if (!isRead()) draft.base.stat.version = -1;
    if (typed_) draft.typed = *typed_;
    return draft;
}

// The value is decoded at once, even if it is large, so that draft() never returns a partly restored edit.
void ZnodeEdit::restore(const zk::undo::Draft& draft) {
    ++decoding_; // A job in progress must not replace the draft.
    job_ = Job::None;

    if (draft.base.stat.version >= 0) {
        ++generation_.bases;
        baseState_ = BaseState::Seen;
        base_ = {draft.base.bytes, draft.base.stat};
        acl_ = draft.base.acl;
        Reading reading = decoderFor(choices_)(draft.wanted.data, path_).reading();
        if (draft.typed) reading.face = draft.kind == zk::undo::Draft::Kind::Bytes ? Face::Hex : Face::Text;
        document_ = std::make_shared<ValueDocument>(draft.wanted.data, reading);
    }
    if (draft.typed) {
        typed_ = std::make_shared<const std::string>(*draft.typed);
        if (isText() && !document_->isKnownToHaveNoSecret())
            setConcealed(zk::values::displacedSecrets(document_->text(), *typed_));
    }
    setDocument(document_, typed_);
}

void ZnodeEdit::decodeBase(Job job) {
    decode(
        base_.bytes ? decodingCostOf(*base_.bytes) : 0,
        [bytes = base_.bytes, path = path_, decoder = decoderFor(choices_)]() -> Decoded {
            return {std::make_shared<ValueDocument>(decoder(bytes, path)), {}};
        },
        job);
}

void ZnodeEdit::decode(std::size_t bytes, std::function<Decoded()> work, Job job,
                       std::function<void()> onDecoded) {
    job_ = job;
    BackgroundTask::run(bytes, this, std::move(work),
                        [this, mine = ++decoding_, onDecoded = std::move(onDecoded)](const Decoded& decoded) {
                            if (mine != decoding_) return;
                            const bool keepsTyped = std::exchange(job_, Job::None) == Job::KeepsTyped;
                            if (onDecoded && decoded.document && decoded.document->isDecoded()) onDecoded();
                            if (decoded.document)
                                return setDocument(decoded.document, keepsTyped ? typed_ : nullptr);
                            Q_EMIT changed();
                            Q_EMIT decodingFailed(decoded.why);
                        });
    if (isBusy()) Q_EMIT changed();
}

void ZnodeEdit::setDocument(Document document, Text typed) {
    document_ = std::move(document);
    typed_ = nullptr;
    if (typed && *typed != *shown()) typed_ = std::move(typed);
    updateOrigin();
    ++generation_.documents;
    Q_EMIT documentChanged();
    Q_EMIT changed();
}

// A return to the stored value withdraws the saves of other values. If one has already been sent, the edit
// remains unsaved, because the server is about to have a different value.
void ZnodeEdit::updateOrigin() {
    origin_ = document_->raw() == base_.bytes ? Origin::Base : Origin::Edit;
    if (modified() || !writing_) return;

    const auto changesValue = [this](const Ready& ready) { return ready->bytes != base_.bytes.value_or(""); };
    if (next_ && changesValue(next_)) next_ = nullptr;

    const bool isDiscarded = writing_->ready->count.edits != generation_.edits;
    if (isDiscarded || !changesValue(writing_->ready)) return;

    if (!writing_->handle.withdraw())
        origin_ = Origin::Edit;
    else if (std::exchange(writing_, nullptr)->needsReload)
        reload();
}

void ZnodeEdit::type(std::string now) {
    discarded_.reset();
    stopMerging();
    const bool before = modified();
    typed_ = nullptr;
    if (now != *shown()) typed_ = std::make_shared<const std::string>(std::move(now));
    if (writing_) updateOrigin();
    if (modified() != before) Q_EMIT changed();
    Q_EMIT textEdited();
}

void ZnodeEdit::setConcealed(SecretRanges ranges) {
    concealed_ = std::move(ranges);
    concealedIn_ = typed_;
}

bool ZnodeEdit::exposesSecret() const {
    const SecretRanges hidden = concealed();
    return !hidden.empty() && !zk::values::covers(secretRangesOf(*document_, *typed_), hidden);
}

std::size_t ZnodeEdit::rereadingCost() const {
    const bool mayBeSlow = zk::codecs::mayExpandGreatly(document_->raw().value_or(""));
    return mayBeSlow ? zk::codecs::kMaxDecodedBytes : size();
}

void ZnodeEdit::readAs(const Reading& wanted, const ReadingChoice& chosen) {
    if (isBusy()) return;

    const auto work = [document = document_, typed = typed_, wanted]() -> Decoded {
        const BytesOrWhy now = bytesToReadAs(wanted, *document, typed);
        if (!now.why.isEmpty()) return {nullptr, now.why};
        return {std::make_shared<ValueDocument>(now.bytes, wanted), {}};
    };
    decode(rereadingCost(), work, Job::ReplacesTyped, [this, chosen] {
        if (choices_ != nullptr) choices_->remember(path_, chosen);
    });
}

void ZnodeEdit::detectReading() {
    if (isBusy()) return;

    if (choices_ != nullptr) choices_->forget(path_);

    decode(rereadingCost(),
           [document = document_, typed = typed_, path = path_, decoder = decoderFor(choices_)]() -> Decoded {
               const BytesOrWhy now = bytesOf(*document, typed);
               if (!now) return {nullptr, now.why};
               return {std::make_shared<ValueDocument>(decoder(typed ? now.bytes : document->raw(), path)),
                       {}};
           });
}

void ZnodeEdit::replace(zk::Buffer bytes) {
    discarded_.reset();
    const std::size_t size = sizeOf(bytes);
    decode(size, [bytes = std::move(bytes), reading = reading()]() -> Decoded {
        return {std::make_shared<ValueDocument>(bytes, reading), {}};
    });
}

void ZnodeEdit::replaceWithVersion(zk::Buffer bytes) {
    discarded_.reset();
    const std::size_t cost = decodingCostOf(bytes.value_or(""));
    decode(cost, [bytes = std::move(bytes), path = path_, decoder = decoderFor(choices_)]() -> Decoded {
        return {std::make_shared<ValueDocument>(decoder(bytes, path)), {}};
    });
}

void ZnodeEdit::discard() {
    if (writing_ && writing_->handle.withdraw()) writing_.reset();
    if (writing_) Q_EMIT refused(alreadySentText(path_));

    resetEdit();
    if (document_->raw() == base_.bytes)
        setDocument(document_);
    else
        decodeBase();
    reload();
}

void ZnodeEdit::discardUndoably() {
    if (modified()) discarded_ = draft();
    discard();
}

bool ZnodeEdit::undoDiscard() {
    if (!discarded_ || modified() || isWriting()) return false;

    restore(std::exchange(discarded_, std::nullopt).value());
    reload();
    return true;
}

void ZnodeEdit::resetEdit() {
    ++generation_.edits;
    mergesLeft_ = 0;
    next_ = nullptr;
    typed_ = accepted_ = nullptr;
    origin_ = Origin::Base;
    if (outdated()) server_ = ServerState::SameAsBase;
    if (replacesUnseen()) baseState_ = BaseState::Seen;
}

void ZnodeEdit::prepare(QObject* receiver, std::function<void(const Ready&)> then,
                        SyntaxErrors syntaxErrors) {
    if (!modified() && !isDeleted()) return;
    if (isBusy() || (!isRead() && !isDeleted()))
        return Q_EMIT refused(
            tr("%1 was not saved, because its value is still being processed. Try again in a moment.")
                .arg(fromUtf8(path_)));

    struct Checked {
        BytesOrWhy bytes;
        std::optional<ValueProblem> problem;
    };
    const bool accepted = syntaxErrors == SyntaxErrors::Accept || (accepted_ && *shown() == *accepted_);

    BackgroundTask::run(
        size(), receiver,
        [document = document_, typed = typed_, base = base_.bytes, accepted, path = path_,
         decoder = decoderFor(choices_)]() -> Checked {
            BytesOrWhy bytes = bytesOf(*document, typed);
            if (bytes && !accepted)
                if (const auto problem =
                        problemOfEdit(path, *document, typed.get(), base, bytes.bytes, decoder))
                    return {{}, problem};
            return {std::move(bytes), {}};
        },
        [edit = QPointer(this), count = generation_, document = document_, typed = typed_, text = shown(),
         then = std::move(then)](Checked checked) {
            if (!edit || !edit->isCurrent(count)) return;
            if (checked.bytes)
                return then(std::make_shared<const Prepared>(
                    Prepared{std::move(checked.bytes.bytes), document, typed, count}));

            if (checked.problem) {
                edit->accepted_ = text;
                Q_EMIT edit->validationFailed(*checked.problem);
            } else {
                Q_EMIT edit->refused(
                    tr("%1 was not saved. %2").arg(fromUtf8(edit->path_), checked.bytes.why));
            }
        });
}

// Returns false if a result was prepared for another edit or another base value. It must not be written then.
bool ZnodeEdit::isCurrent(const Generation& count) {
    if (count.edits != generation_.edits) return false;
    if (count.bases == generation_.bases) return true;
    Q_EMIT refused(failureSentence(OperationType::Write, path_,
                                   zk::Error{zk::client::toErrorCode(ErrorCode::BadVersion), {}}));
    return false;
}

void ZnodeEdit::save() {
    prepare(this, [this](const Ready& ready) { write(ready); });
}

void ZnodeEdit::overwrite() {
    prepare(this, [this](const Ready& ready) { setValue(ready, WriteKind::AnyVersion); });
}

void ZnodeEdit::write(const Ready& ready, const WritePermit& permit) {
    setValue(ready, WriteKind::IfUnchanged, permit);
}

// Returns true if the session accepts a write now. Otherwise reports why not, and keeps the edit.
bool ZnodeEdit::checkWritable(const WritePermit& permit) {
    const std::optional<Obstacle> obstacle = permit.whyNotWrite(session_);
    if (!obstacle) return true;

    stopMerging();
    Q_EMIT refused(tr("%1 was not saved. %2").arg(fromUtf8(path_), obstacle->text()));
    return false;
}

void ZnodeEdit::setValue(const Ready& ready, WriteKind kind, const WritePermit& permit) {
    if (!isCurrent(ready->count) || !checkWritable(permit)) return;
    if (writing_) {
        const bool isRepeated = ready->bytes == writing_->ready->bytes;
        if (isRepeated || writing_->kind == WriteKind::Recreate || !writing_->handle.withdraw()) {
            next_ = isRepeated ? nullptr : ready;
            return;
        }

        // The earlier save had not been sent, so this one replaces it.
        if (std::exchange(writing_, nullptr)->needsReload) reload();
        Q_EMIT changed();
    }
    if (isDeleted())
        return Q_EMIT refused(tr("%1 was not saved, because it has been deleted. To keep your edit, open the "
                                 "znode and click “Recreate znode”.")
                                  .arg(fromUtf8(path_)));

    beginWrite(ready, kind);

    const auto receive = [this, writing = writing_](const zk::Result<zk::jute::Stat>& result) {
        if (writing == writing_) onWriteResponse(result); // Otherwise it has been withdrawn.
    };
    const zk::plan::State read{base_.bytes, acl_.empty() ? std::nullopt : std::optional(acl_), base_.stat};
    const VersionCheck check = kind == WriteKind::AnyVersion ? VersionCheck::None : VersionCheck::Required;
    writing_->handle = saveValue(session_, path_, read, ready->bytes, check, this, receive, permit);
    if (modified()) return;

    updateOrigin(); // The user returned to the stored value while the save was being prepared.
    Q_EMIT changed();
}

void ZnodeEdit::recreate(const Ready& ready) {
    if (writing_ || !isCurrent(ready->count) || !checkWritable()) return;
    const Image znode{path_, ready->bytes, acl_, base_.stat};
    if (acl_.empty() || hidesAcl(znode))
        return Q_EMIT refused(tr("%1 was not recreated, because its complete ACL is not known. Create the "
                                 "znode in the tree, and then save your edit.")
                                  .arg(fromUtf8(path_)));
    beginWrite(ready, WriteKind::Recreate);
    const auto created = [this, writing = writing_](const auto& result) {
        if (writing != writing_) return; // It has been withdrawn.
        if (!result) return onWriteResponse(result.error());
        onWriteResponse(result->znode.stat);
        readAcl();
    };
    writing_->handle = createWithCurrentAcl(session_, creationOf(znode), this, created);
}

void ZnodeEdit::beginWrite(const Ready& ready, WriteKind kind) {
    writing_ = std::make_shared<Writing>(Writing{ready, nullptr, kind});
    Q_EMIT changed();

    // While the write is in flight, decode the written value, which becomes the new base.
    BackgroundTask::run(
        ready->bytes.value().size(), this,
        [ready, path = path_]() -> Document {
            if (!ready->typed) return ready->document;

            Reading reading = ready->document->reading();
            // An empty value has no syntax to keep, so its first text determines the syntax.
            if (ready->document->content().empty() && reading == Reading())
                reading.syntax = syntaxOf(*ready->typed, path);

            auto document = std::make_shared<ValueDocument>(ready->bytes, reading);
            if (document->reading().face == Face::Text) document->keepLayout(*ready->typed);
            return document;
        },
        [this, writing = writing_](const Document& document) {
            writing->document = document;
            finishWrite();
        });
}

void ZnodeEdit::onWriteResponse(const zk::Result<zk::jute::Stat>& result) {
    const auto writing = std::exchange(writing_, nullptr);
    const bool recreates = writing->kind == WriteKind::Recreate;
    const bool conflict = !result && zk::client::is(result.error(), ErrorCode::BadVersion);
    const bool wasMerging = isMerging();
    mergesLeft_ = conflict && wasMerging ? mergesLeft_ - 1 : 0;

    if (!result) {
        next_ = nullptr;
        if (!isBusy()) updateOrigin();
        Q_EMIT changed();
        if (isMerging()) return compare();

        if (conflict && wasMerging)
            Q_EMIT refused(tr("%1 was not saved after %2 attempts, because another client keeps changing it.")
                               .arg(fromUtf8(path_), QString::number(kMergeAttempts)));
        if (conflict) return Q_EMIT versionMismatch();
        if (writing->needsReload) reload();
        return Q_EMIT refused(failureSentence(recreates ? OperationType::Create : OperationType::Write, path_,
                                              result.error(), writing->ready->bytes.value().size()));
    }

    // Servers compare only versions, so they cannot reject a write to a znode that was recreated just now.
    const bool hitNewZnode = !recreates && result->czxid != base_.stat.czxid;
    base_ = {writing->ready->bytes, *result};
    server_ = ServerState::SameAsBase;
    if (replacesUnseen()) baseState_ = BaseState::Seen;

    SeenVersions::of(session_).record(SeenVersions::Part::Value, path_, *result);
    renewWatch();
    ValueHistory::of(session_).record(path_, base_.bytes, *result);

    if (hitNewZnode)
        Q_EMIT refused(tr("%1 was saved, but another client had just recreated it. That client's value was "
                          "overwritten, and undo cannot restore it.")
                           .arg(fromUtf8(path_)));

    if (writing->ready->count.edits == generation_.edits)
        written_ = writing;
    else if (modified())
        updateOrigin();
    else
        decodeBase(); // The edit was discarded in the meantime, so show the server's value.

    if (next_) write(std::exchange(next_, nullptr));
    finishWrite();
}

// Makes the written value the new base. Anything typed since the save becomes an edit of it.
void ZnodeEdit::finishWrite() {
    if (!written_ || !written_->document) return;
    const auto done = std::exchange(written_, nullptr);

    const Document& document = done->document;
    const Text now = shown();
    const bool more = typed_ != done->ready->typed;
    bool isAnother = false;

    // Keep the stored layout (one line or several) for the next save, whatever has been typed since.
    if (generation_.documents == done->ready->count.documents &&
        (!more || document->isLaidOut() == document_->isLaidOut())) {
        document_ = document;
        typed_ = nullptr;
        isAnother = *now != *shown();
        if (isAnother && more) typed_ = now;
    }

    updateOrigin();
    if (isAnother && !more) Q_EMIT documentChanged();
    Q_EMIT changed();
    Q_EMIT saved();
    if (!modified() && outdated()) reload();
}

// Sets the watch again after our own write has fired it. Reads the value only if another client has changed
// it.
void ZnodeEdit::renewWatch() {
    session_.watch(path_, this, [this](const zk::Result<std::optional<zk::jute::Stat>>& now) {
        if (!now && read_ == ReadState::Normal) read_ = ReadState::Lost;
        if (now && (*now ? !isSameValue(**now, base_.stat) : !isDeleted())) reload();
    });
}

void ZnodeEdit::compare() {
    read_ = ReadState::Comparing;
    reload();
}

void ZnodeEdit::buildConflict(const zk::client::Data& theirs) {
    BackgroundTask::run(
        std::max(size(), sizeOf(theirs.bytes)), this,
        [document = document_, typed = typed_, isText = isText(), base = base_.bytes, theirs]() -> Conflict {
            const Reading& reading = document->reading();
            const ValueDocument other(theirs.bytes, reading);
            if (isText && other.textLockedBecause().isEmpty()) {
                const ValueDocument old(base, reading);
                const std::string& mine = typed ? *typed : document->text();
                Conflict stored{theirs, true, old.storedText(old.text()), document->storedText(mine),
                                other.storedText(other.text())};
                if (zk::formats::mergeJson(stored.baseText, stored.mineText, stored.theirText)) return stored;
                return {theirs, true, old.text(), mine, other.text()};
            }

            const auto dump = [](const zk::Buffer& bytes) {
                return hexDump(bytes.value_or("")).toStdString();
            };
            return {theirs, false, dump(base), dump(bytesOf(*document, typed).bytes), dump(theirs.bytes)};
        },
        [this, now = shown()](const Conflict& conflict) {
            if (!modified()) return stopMerging();
            if (now != shown()) return buildConflict(conflict.theirs);
            if (isMerging())
                mergeAgain(conflict);
            else
                Q_EMIT conflicted(conflict);
        });
}

void ZnodeEdit::rebase(const zk::client::Data& theirs) {
    ++generation_.bases;
    base_ = theirs;
    if (outdated()) server_ = ServerState::SameAsBase;
    updateOrigin();
    SeenVersions::of(session_).record(SeenVersions::Part::Value, path_, base_.stat);
    Q_EMIT changed();
}

void ZnodeEdit::acceptTheirs(const zk::client::Data& theirs) {
    rebase(theirs);
    resetEdit();
    decodeBase();
}

std::function<std::string(const zk::Buffer&)> ZnodeEdit::textDecoder() const {
    return [reading = reading(), isText = isText()](const zk::Buffer& bytes) {
        if (isText)
            if (const ValueDocument document(bytes, reading); document.isDecoded()) return document.text();
        return hexDump(bytes.value_or("")).toStdString();
    };
}

// --- Merging with another client's change ---

void ZnodeEdit::acceptMerged(const zk::client::Data& theirs, std::string text) {
    applyMerge(theirs, [text = std::move(text)] { return std::optional(text); });
}

void ZnodeEdit::mergeAndSave(const zk::client::Data& theirs, std::string text) {
    mergesLeft_ = kMergeAttempts;
    acceptMerged(theirs, std::move(text));
}

void ZnodeEdit::stopMerging() {
    if (std::exchange(mergesLeft_, 0) > 0) Q_EMIT changed();
}

void ZnodeEdit::abandonMerge() {
    mergesLeft_ = 0;
    Q_EMIT changed();
    Q_EMIT versionMismatch();
}

void ZnodeEdit::mergeAgain(const Conflict& conflict) {
    // A znode that was deleted and created again is not a later version of this one.
    if (!conflict.isText || conflict.theirs.stat.czxid != base_.stat.czxid) return abandonMerge();
    applyMerge(conflict.theirs, [conflict] {
        const ValueMerge merge(conflict.baseText, conflict.mineText, conflict.theirText);
        return merge.conflicts() == 0 ? std::optional(merge.text()) : std::nullopt;
    });
}

void ZnodeEdit::applyMerge(const zk::client::Data& theirs,
                           std::function<std::optional<std::string>()> merge) {
    job_ = Job::ReplacesTyped;

    // A plain capture of `theirs` would be const, so each move of the callback would copy the value.
    BackgroundTask::run(
        size() + (theirs.bytes ? theirs.bytes->size() : 0), this,
        [merge = std::move(merge), bytes = theirs.bytes, reading = reading(), path = path_] {
            return mergedValueOf(path, merge(), ValueDocument(bytes, reading));
        },
        [this, theirs = theirs, edits = generation_.edits, mine = ++decoding_](const MergedValue& merged) {
            if (mine != decoding_) return stopMerging();
            job_ = Job::None;
            if (edits != generation_.edits) return Q_EMIT changed();

            if (!merged.error.isEmpty())
                Q_EMIT refused(tr("%1 was not saved. %2").arg(fromUtf8(path_), merged.error));
            if (!merged.document) return abandonMerge();

            rebase(theirs);
            setDocument(merged.document);
            if (!isMerging()) return;

            if (modified() && !merged.problem)
                return write(std::make_shared<const Prepared>(
                    Prepared{document_->raw(), document_, nullptr, generation_}));

            stopMerging();
            // If there is no problem, the merged value equals `theirs` and nothing needs to be written.
            // Reload, because `theirs` may be out of date.
            if (!merged.problem) return reload();

            accepted_ = shown();
            Q_EMIT validationFailed(*merged.problem);
        });

    if (isBusy()) Q_EMIT changed();
}

} // namespace viv
