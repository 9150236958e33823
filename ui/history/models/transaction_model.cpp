#include "ui/history/models/transaction_model.h"

#include "inspect/omissions.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/common/models/theme.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"

#include <QDir>
#include <QFileInfo>
#include <QFont>
#include <QGuiApplication>
#include <QRegularExpression>

#include <algorithm>
#include <ostream>

namespace viv {
namespace {

// So many operations are read before and after the window.
constexpr std::size_t kOperationsReadAhead = 128;

struct SelectedOperations {
    std::shared_ptr<const zk::inspect::Selection> selection;
    bool isFiltered = false;
    zk::Sentence range;
    zk::Verdict verdict;
};

zk::Result<void> writeOperations(const zk::inspect::Selection& selection, const QString& name,
                                 const zk::inspect::OnProgress& report) {
    using Format = zk::inspect::Selection::Format;
    const QString suffix = QFileInfo(name).suffix().toLower();
    Format format = Format::Text;
    if (suffix == QLatin1String("csv"))
        format = Format::Csv;
    else if (suffix.startsWith(QLatin1String("json")))
        format = Format::JsonLines;

    return writeStreamedFile(name, [&](std::ostream& out) -> zk::Result<void> {
        if (const auto written = selection.write(out, format, report); !written) return written.error();
        return {};
    });
}

bool isAmongDataFiles(const QString& file, const zk::inspect::Files& files) {
    const QDir folder = QFileInfo(file).absoluteDir();
    const auto is = [&](const std::string& path) { return !path.empty() && folder == QDir(fromUtf8(path)); };
    return !files.singleFile && (is(files.snapshotDirectory) || is(files.logDirectory));
}

} // namespace

TransactionModel::TransactionModel(OpenDirectory& directory, QObject* parent)
    : TableModel(ColumnCount, parent), open_(directory) {
    for (const BackgroundTask* task : {&selectTask_, &exportTask_})
        connect(task, &BackgroundTask::progressChanged, this, &TransactionModel::statusChanged);
    connect(&open_, &OpenDirectory::clientsFound, this, &TransactionModel::updateRows);
}

void TransactionModel::setFilter(const QString& text) {
    const auto files = open_.directory();
    if (!files) return;

    isCurrent_ = false;
    problem_.clear();
    selectTask_.start(
        [files, typed = text.toStdString()](
            const zk::inspect::OnProgress& report) -> zk::Result<SelectedOperations> {
            const auto filter = zk::inspect::parseFilter(typed, *files);
            if (!filter) return filter.error();
            const auto selection = zk::inspect::Selection::of(files, *filter, report);
            if (!selection) return selection.error();
            return SelectedOperations{*selection, !filter->empty(),
                                      zk::inspect::describeRange(filter->range, *files),
                                      zk::inspect::logVerdict(*files, filter->range)};
        },
        [this, files](const zk::Result<SelectedOperations>& selected) {
            if (!selected) return setProblem(fromCore(selected.error().sentence()));

            readTask_.cancel();
            beginResetModel();
            if (std::exchange(directory_, files) != files) total_.reset();
            BackgroundTask::release(std::exchange(selection_, selected->selection));
            isCurrent_ = true;
            isFiltered_ = selected->isFiltered;
            rangeText_ = selected->range ? fromCore(selected->range) : QString();
            verdict_ = selected->verdict;
            if (!isFiltered_) total_ = size();

            first_ = firstRead_ = 0;
            rows_ = 0;
            read_.clear();
            endResetModel();
            Q_EMIT selectionChanged();
        });
}

void TransactionModel::exportTo(const QString& file) {
    if (!selection_) return;
    if (isAmongDataFiles(file, directory_->files()))
        return setProblem(tr("%1 is inside the data directory, which is opened read-only. Choose another "
                             "location.")
                              .arg(file));

    problem_.clear();
    exportTask_.start(
        [selection = selection_, file](const zk::inspect::OnProgress& report) {
            return writeOperations(*selection, file, report);
        },
        [this, file, count = size()](const zk::Result<void>& written) {
            setProblem(errorText(written));
            if (written) Q_EMIT exported(file, count);
        });
}

void TransactionModel::cancel() {
    if (selectTask_.isRunning())
        problem_ = tr("Filtering was cancelled. To start again, press Enter in the filter field.");
    selectTask_.cancel();
    exportTask_.cancel();
}

void TransactionModel::setProblem(const QString& problem) {
    problem_ = problem;
    Q_EMIT statusChanged();
}

std::size_t TransactionModel::countUpTo(zk::Zxid zxid) const {
    if (!selection_ || zxid >= directory_->lastZxid()) return size();
    return selection_->rowOf(zxid.next());
}

const std::optional<zk::inspect::Progress>& TransactionModel::progress() const {
    return (exportTask_.isRunning() ? exportTask_ : selectTask_).progress();
}

void TransactionModel::setWindow(std::size_t first, int count) {
    first_ = std::min(first, size());
    const int rows = int(std::min(std::size_t(std::max(count, 0)), size() - first_));
    if (rows > rows_) {
        beginInsertRows({}, rows_, rows - 1);
        rows_ = rows;
        endInsertRows();
    } else if (rows < rows_) {
        beginRemoveRows({}, rows, rows_ - 1);
        rows_ = rows;
        endRemoveRows();
    }
    updateRows();
    readWindow();
}

void TransactionModel::updateRows() {
    if (rows_ > 0) Q_EMIT dataChanged(index(0, 0), index(rows_ - 1, ColumnCount - 1));
}

// A read in progress is not replaced, so that rows keep appearing while the user drags the scroll bar.
void TransactionModel::readWindow() {
    const auto around = [this](std::size_t margin) {
        return std::pair(first_ - std::min(first_, margin),
                         std::min(size(), first_ + std::size_t(rows_) + margin));
    };
    const auto needed = around(kOperationsReadAhead / 2), wanted = around(kOperationsReadAhead);
    if (rows_ == 0 || readTask_.isRunning()) return;
    if (needed.first >= firstRead_ && needed.second <= firstRead_ + read_.size()) return;

    readTask_.start(
        [selection = selection_, wanted](const zk::inspect::OnProgress&) {
            return selection->rows(wanted.first, wanted.second - wanted.first);
        },
        [this, wanted](zk::Result<std::vector<zk::inspect::Operation>> operations) {
            if (!operations) return setProblem(fromCore(operations.error().sentence()));
            firstRead_ = wanted.first;
            read_ = std::move(*operations);
            updateRows();
            if (read_.size() == wanted.second - wanted.first) readWindow();
        });
}

const zk::inspect::Operation* TransactionModel::operationAt(int row) const {
    if (row < 0 || row >= rows_) return nullptr;
    const std::size_t number = first_ + std::size_t(row);
    return number >= firstRead_ && number - firstRead_ < read_.size() ? &read_[number - firstRead_] : nullptr;
}

QString TransactionModel::textOf(const zk::inspect::Operation& operation, int column) const {
    switch (column) {
    case Time: return shortTimeText(*directory_, operation.time, true);
    case Number: return zxidText(operation.zxid);
    case Op: return fromUtf8(operation.op);
    case Path: return singleLineText(operation.path);
    case Author: return operation.session == 0 ? QString() : fromUtf8(zk::hex(operation.session));
    case Address:
        if (const auto client = open_.clientOf(operation.session)) return client->address;
        return operation.session == 0 ? QString() : tr("not recorded");
    default: return singleLineText(operation.details);
    }
}

QVariant TransactionModel::data(const QModelIndex& index, int role) const {
    const zk::inspect::Operation* const operation = operationAt(index.row());
    if (operation == nullptr) return {};
    const int column = index.column();
    if (role == Qt::DisplayRole) return textOf(*operation, column);

    const bool struck = operation->rolledBack && operation->op != "error" && (column == Op || column == Path);
    if (role == Qt::FontRole && struck) {
        QFont font;
        font.setStrikeOut(true);
        return font;
    }

    if (role == Qt::ForegroundRole) {
        const QPalette palette = QGuiApplication::palette();
        const Theme& theme = themeOf(palette);
        if (struck) return theme.quiet;
        if (column == Op && operation->op == "delete") return theme.crashed;
        if (column == Op && operation->op == "error") return theme.looking;
        return column == Time || column == Author || column == Details ? theme.quiet : theme.text;
    }

    if (role != Qt::ToolTipRole) return {};
    if (column == Time) return fullTimeText(operation->time, true);
    if (column == Number) return fromUtf8(zk::hex(operation->zxid));
    if (column == Author || column == Address) return open_.clientHint(operation->session);
    if (operation->rolledBack) return tr("This multi failed, so all of its operations were rolled back.");
    return {};
}

QVariant TransactionModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::ToolTipRole && section == Address)
        return tr("ZooKeeper's files do not contain client addresses.\nAn address appears if Operate has "
                  "recorded the session.");

    if (role != Qt::DisplayRole) return {};
    switch (section) {
    case Time: return tr("Time");
    case Number: return QStringLiteral("zxid");
    case Op: return tr("Operation");
    case Path: return tr("Path");
    case Author: return tr("Session");
    case Address: return tr("Client");
    case Details: return tr("Details");
    default: return {};
    }
}

QString withFilterCondition(const QString& filter, const QString& key, const QString& value) {
    static const QRegularExpression kTerm(QStringLiteral("(\"[^\"]*\"?|[^\\s\"])+"));
    const QString prefix = key + QLatin1Char(':');
    QStringList terms;
    for (auto each = kTerm.globalMatch(filter); each.hasNext();)
        if (const QString term = each.next().captured(); !term.startsWith(prefix)) terms += term;
    terms += prefix + (value.contains(QLatin1Char(' ')) ? QStringLiteral("\"%1\"").arg(value) : value);
    return terms.join(QLatin1Char(' '));
}

} // namespace viv
