#include "ui/labs/views/lab_dialog.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/labs/models/labs_model.h"
#include "ui/labs/views/listen_field.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QEvent>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSpinBox>

namespace viv {

using zk::ensemble::LabOptions;
using zk::ensemble::SavedLab;

namespace {

constexpr int kChoiceHeight = 20;
constexpr int kFirstPort = 1024, kLastPort = 65535; // what a user's program may open

QSpinBox* makeNumber(QWidget* parent, const char* name, int least, int most, int value) {
    auto* number = new QSpinBox(parent);
    number->setObjectName(QString::fromLatin1(name));
    number->setRange(least, most);
    number->setValue(value);
    number->setButtonSymbols(QAbstractSpinBox::NoButtons);
    number->setFixedWidth(zoomed(80));
    return number;
}

QLabel* makeWords(QWidget* parent) {
    auto* words = new QLabel(parent);
    words->setWordWrap(true);
    makeQuiet(*words);
    return words;
}

QString suggestedName(LabDialog::For what, const std::vector<SavedLab>& labs, const SavedLab& of) {
    if (what == LabDialog::For::Name) return fromUtf8(of.name);
    return what == LabDialog::For::Copy ? freeLabName(labs, LabDialog::tr("%1 copy").arg(fromUtf8(of.name)))
                                        : freeLabName(labs);
}

} // namespace

LabDialog::LabDialog(For what, std::vector<SavedLab> labs, const SavedLab& of, QWidget* parent)
    : QDialog(parent), what_(what), labs_(std::move(labs)), of_(of), form_(new QFormLayout),
      name_(new QLineEdit(this)), servers_(makeNumber(this, "servers", 1, kServersAtMost, 3)),
      observers_(makeNumber(this, "observers", 0, kServersAtMost - 3, 0)),
      port_(makeNumber(this, "port", kFirstPort, kLastPort, kFirstPort)),
      tick_(makeNumber(this, "tick", 10, 60000, 2000)),
      fixedPorts_(new QRadioButton(tr("Starting &from"), this)),
      freePorts_(new QRadioButton(tr("An&y free ports"), this)),
      samples_(new QCheckBox(tr("Add sample &znodes"), this)),
      stopped_(new QCheckBox(tr("Leave the servers stoppe&d"), this)), data_(new QButtonGroup(this)),
      listen_(new ListenField({}, this)), quorum_(makeWords(this)), ports_(makeWords(this)),
      note_(makeWords(this)), problem_(new QLabel(this)) {
    setWindowTitle(what == For::New    ? tr("New lab")
                   : what == For::Copy ? tr("Clone lab %1").arg(fromUtf8(of.name))
                                       : tr("Rename lab %1").arg(fromUtf8(of.name)));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(540);
    name_->setObjectName(QStringLiteral("labName"));
    name_->setText(suggestedName(what, labs_, of));
    name_->selectAll();
    makeProblemText(*problem_);
    problem_->setObjectName(QStringLiteral("labProblem"));
    note_->hide();
    form_->setHorizontalSpacing(12);
    form_->setVerticalSpacing(8);
    form_->addRow(tr("&Name"), name_);
    QWidget* const parts[] = {makeData(), makeServers(), makePorts(), makeSecurity(), listen_};
    tick_->setSuffix(tr(" ms"));
    tick_->setToolTip(
        tr("ZooKeeper's basic time unit (tickTime). Session timeouts range from 2 to 20 ticks."));
    if (what == For::New) {
        form_->addRow(tr("Data"), parts[0]);
        form_->addRow(tr("Servers"), parts[1]);
    }
    if (what != For::Name) form_->addRow(tr("Client ports"), parts[2]);
    if (what == For::New) {
        form_->addRow(tr("Security"), parts[3]);
        form_->addRow(tr("Network"), listen_);
        form_->addRow(tr("&Tick time"), tick_);
        auto* start = new QHBoxLayout;
        start->setSpacing(16);
        start->addWidget(samples_);
        start->addWidget(stopped_, 1);
        form_->addRow(tr("Options"), start);
    }
    for (QWidget* part : parts)
        part->setVisible(form_->indexOf(part) >= 0);
    tick_->setVisible(what == For::New);
    samples_->setVisible(what == For::New);
    stopped_->setVisible(what == For::New);
    stopped_->setObjectName(QStringLiteral("stopped"));
    connect(stopped_, &QCheckBox::toggled, samples_, &QWidget::setDisabled);
    samples_->setToolTip(
        tr("Creates example data under /shop: configuration, registered services, locks and orders"));
    samples_->setObjectName(QStringLiteral("samples"));
    auto* column = makeDialogColumn(*this);
    column->addLayout(form_);
    column->addWidget(note_);
    column->addWidget(problem_);
    makeButtons();
    orderKeys();
    port_->setValue(freeLabPort(labs_, count()));
    judge();
}

QWidget* LabDialog::makeData() {
    auto* place = new QWidget(this);
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(0, 4, 0, 4);
    column->setSpacing(4);
    using Data = LabOptions::Data;
    const std::tuple<Data, const char*, QString> kinds[] = {
        {Data::Kept, "kept", tr("&Keep on disk under this name")},
        {Data::Temporary, "temporary", tr("Tem&porary: deleted when the lab is closed")},
        {Data::Memory, "memory", tr("In &memory: no files are written")}};
    for (const auto& [kind, name, text] : kinds) {
        auto* choice = new QRadioButton(text, place);
        choice->setObjectName(QString::fromLatin1(name));
        choice->setMinimumHeight(kChoiceHeight);
        data_->addButton(choice, int(kind));
        column->addWidget(choice);
    }
    data_->button(int(Data::Kept))->setChecked(true);
    connect(data_, &QButtonGroup::idToggled, this, &LabDialog::judge);
    return place;
}

QWidget* LabDialog::makeServers() {
    auto* place = new QWidget(this);
    servers_->setAccessibleName(tr("Voting servers"));
    observers_->setAccessibleName(tr("Observers"));
    auto* vote = new QLabel(tr("&voters and"), place);
    vote->setBuddy(servers_);
    auto* observe = new QLabel(tr("&observers"), place);
    observe->setBuddy(observers_);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(servers_);
    row->addWidget(vote);
    row->addWidget(observers_);
    row->addWidget(observe);
    row->addStretch(1);
    auto* column = makeInnerColumn(place, 4);
    column->addLayout(row);
    column->addWidget(quorum_);
    connect(servers_, &QSpinBox::valueChanged, this, &LabDialog::judge);
    connect(observers_, &QSpinBox::valueChanged, this, &LabDialog::judge);
    return place;
}

QWidget* LabDialog::makePorts() {
    auto* place = new QWidget(this);
    fixedPorts_->setObjectName(QStringLiteral("fixedPorts"));
    freePorts_->setObjectName(QStringLiteral("freePorts"));
    fixedPorts_->setChecked(true);
    port_->setAccessibleName(tr("First client port"));
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(fixedPorts_);
    row->addWidget(port_);
    row->addWidget(freePorts_);
    row->addStretch(1);
    auto* column = makeInnerColumn(place, 4);
    column->addLayout(row);
    column->addWidget(ports_);
    connect(port_, &QSpinBox::valueChanged, this, &LabDialog::judge);
    connect(fixedPorts_, &QRadioButton::toggled, this, &LabDialog::judge);
    return place;
}

QWidget* LabDialog::makeSecurity() {
    auto* place = new QWidget(this);
    tls_ = new QCheckBox(tr("Require T&LS"), place);
    tls_->setObjectName(QStringLiteral("labTls"));
    tls_->setToolTip(
        tr("Generates certificates, and encrypts the connections of clients and between servers"));
    sasl_ = new QCheckBox(tr("Require a S&ASL login"), place);
    sasl_->setObjectName(QStringLiteral("labSasl"));
    sasl_->setToolTip(tr("Generates users with passwords (DIGEST-MD5) for clients and for the servers"));
    for (const QCheckBox* box : {tls_, sasl_})
        connect(box, &QCheckBox::toggled, this,
                [this] { listen_->setAuthenticates(tls_->isChecked() || sasl_->isChecked()); });
    connect(listen_, &ListenField::changed, this, &LabDialog::judge);
    auto* row = makeInnerRow(place, 16);
    row->addWidget(tls_);
    row->addWidget(sasl_);
    row->addStretch(1);
    return place;
}

void LabDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    make_ = addAcceptButton(*buttons,
                            what_ == For::New    ? tr("&Start the lab")
                            : what_ == For::Copy ? tr("&Clone")
                                                 : tr("&Rename"),
                            "makeLab");
    connect(make_, &QPushButton::clicked, this, &LabDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(name_, &QLineEdit::textChanged, this, &LabDialog::judge);
    layout()->addWidget(buttons);
}

void LabDialog::checkPortsOn(zk::ensemble::Stage& stage) {
    stage_ = &stage;
    const auto proposed = std::uint16_t(port_->value());
    stage.findClientPorts(proposed, count(), guarded(this, [this, proposed](std::uint16_t first) {
                              if (first != 0 && port_->value() == proposed) port_->setValue(first);
                          }));
}

void LabDialog::submit() {
    std::vector<QWidget*> fields{name_, servers_, observers_, fixedPorts_, port_,    freePorts_,
                                 tls_,  sasl_,    listen_,    tick_,       samples_, stopped_};
    for (QAbstractButton* choice : data_->buttons())
        fields.push_back(choice);
    formLock_.lock(fields);

    make_->setEnabled(false); // It remains disabled until the dialog is accepted or the input is refused.
    const LabOptions lab = options();
    const std::uint16_t wanted = lab.clientPort.value_or(0);

    // The user may share the ports of another lab, about which the dialog has already warned.
    if (stage_ == nullptr || wanted == 0 || labAtPorts(labs_, wanted, count()) != nullptr) {
        Q_EMIT entered(lab);
        return;
    }
    stage_->findClientPorts(wanted, count(), guarded(this, [this, lab, wanted](std::uint16_t first) {
                                if (!isVisible()) return; // The user has cancelled the dialog.
                                if (first == wanted)
                                    Q_EMIT entered(lab);
                                else
                                    refuse(tr("Another program is using one of these client ports. Enter "
                                              "another first port, or select “Any free ports”."));
                            }));
}

// Tab goes as one reads.
void LabDialog::orderKeys() {
    QWidget* last = name_;
    for (QAbstractButton* choice : data_->buttons())
        setTabOrder(std::exchange(last, choice), choice);
    chainTabOrder({last, servers_, observers_, fixedPorts_, port_, freePorts_, tls_, sasl_});
    chainTabOrder({listen_->chainAfter(sasl_), tick_, samples_, stopped_});
}

bool LabDialog::wantsSamples() const {
    return samples_->isChecked() && startsServers();
}

bool LabDialog::startsServers() const {
    return !stopped_->isChecked();
}

int LabDialog::count() const {
    return what_ == For::Copy ? int(of_.clientPorts.size()) : servers_->value() + observers_->value();
}

void LabDialog::judge() {
    if (make_ == nullptr) return; // not whole yet
    // One that votes alone has nobody to tell observers what was decided.
    observers_->setMaximum(servers_->value() == 1 ? 0 : kServersAtMost - servers_->value());
    observers_->setEnabled(observers_->maximum() > 0);
    quorum_->setText(quorumText(servers_->value()));
    port_->setMaximum(kLastPort - count() + 1);
    port_->setEnabled(fixedPorts_->isChecked());
    const SavedLab* shared = fixedPorts_->isChecked() ? labAtPorts(labs_, port_->value(), count()) : nullptr;
    QString words = tr("Free ports are chosen when the lab is created, and do not change afterwards.");
    if (fixedPorts_->isChecked())
        words =
            count() == 1
                ? tr("The lab uses one client port.")
                : tr("Ports %1 to %2, one per server.").arg(port_->value()).arg(port_->value() + count() - 1);
    if (shared != nullptr)
        words += QLatin1Char(' ') +
                 tr("Lab “%1” also uses some of these ports, so the two labs cannot run at the same time.")
                     .arg(fromUtf8(shared->name));
    ports_->setText(words);
    const bool kept = data_->checkedId() == int(LabOptions::Data::Kept);
    name_->setEnabled(kept);
    const QString name = name_->text();
    const bool own = what_ == For::Name && name == fromUtf8(of_.name);
    const bool taken = !own && std::any_of(labs_.begin(), labs_.end(),
                                           [&](const SavedLab& lab) { return fromUtf8(lab.name) == name; });
    problem_->setText(kept && taken ? tr("A lab with this name already exists.") : QString());
    problem_->setVisible(!problem_->text().isEmpty());
    make_->setEnabled(listen_->isValid() && (!kept || (!name.isEmpty() && !taken && !own)));
}

// Sentences become longer, and want room.
bool LabDialog::event(QEvent* event) {
    const bool taken = QDialog::event(event);
    if (event->type() == QEvent::LayoutRequest)
        resize(width(), std::max(height(), layout()->totalHeightForWidth(width())));
    return taken;
}

LabOptions LabDialog::options() const {
    LabOptions options;
    options.data = static_cast<LabOptions::Data>(data_->checkedId());
    if (options.data == LabOptions::Data::Kept) options.name = name_->text().toStdString();
    options.servers = servers_->value();
    options.observers = observers_->value();
    options.tickTimeMs = tick_->value();
    if (what_ == For::New) options.listenAddress = listen_->address();
    options.tls = tls_->isChecked();
    options.sasl = sasl_->isChecked();
    options.clientPort = fixedPorts_->isChecked() ? std::uint16_t(port_->value()) : std::uint16_t{0};
    return options;
}

void LabDialog::note(const QString& sentence) {
    note_->setText(sentence);
    note_->setVisible(!sentence.isEmpty());
}

void LabDialog::refuse(const QString& sentence) {
    make_->setEnabled(true);
    formLock_.unlock();
    problem_->setText(sentence);
    problem_->show();
}

} // namespace viv
