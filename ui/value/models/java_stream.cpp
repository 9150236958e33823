#include "ui/value/models/java_stream.h"

#include "base/bytes.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <algorithm>
#include <bit>
#include <map>
#include <memory>

namespace viv {
namespace {

constexpr std::string_view kMagic{"\xac\xed\x00\x05", 4};
constexpr std::int32_t kFirstHandle = 0x7e0000;
enum Tag : unsigned char {
    Null = 0x70,
    Reference,
    ClassDesc,
    Object,
    String,
    Array,
    Class,
    BlockData,
    EndBlockData,
    Reset,
    BlockDataLong,
    Exception,
    LongString,
    ProxyClassDesc,
    Enum,
};
enum Flag : unsigned char { WriteMethod = 1, Serializable = 2, Externalizable = 4, BlockDataFlag = 8 };
constexpr int kShownElements = 100;

struct JavaText {
    Q_DECLARE_TR_FUNCTIONS(Java)
};

struct Field {
    char type = 0;
    QString name;
};
struct Description {
    QString name;
    unsigned char flags = 0;
    std::vector<Field> fields;
    std::shared_ptr<Description> super;
};
using DescriptionPtr = std::shared_ptr<Description>;
struct Stop {
    QString why;
};

// A line of the outline while the stream is being read.
struct JavaLine {
    int depth = 0;
    QString text;
    QString className = {}; // The class that the line shows, or the class of its object.
    bool isCustomData = false;
};
using JavaLines = std::vector<JavaLine>;

// Scala serializes its singletons and collections through proxy objects, which only hide the application's
// data. In the next three functions, `lines[proxy]` is such an object, and all later lines are its contents.

// Returns the class that a collection's factory builds. Returns an empty string if the factory is unknown or
// has data of its own, such as the ordering of a sorted set. The factory's lines end before `end`.
QString scalaFactoryProduct(const JavaLines& lines, std::size_t proxy, std::size_t end) {
    if (end == proxy + 1) return {};
    const QString& factory = lines[proxy + 1].className;
    if (factory.endsWith(QLatin1String("$ToFactory")) && end == proxy + 3) return lines[proxy + 2].className;
    const bool hasOnlySizes =
        factory.endsWith(QLatin1String("$DeserializationFactory")) &&
        std::all_of(lines.begin() + std::ptrdiff_t(proxy + 2), lines.begin() + std::ptrdiff_t(end),
                    [](const JavaLine& line) { return line.className.isEmpty(); });
    return hasOnlySizes ? factory.section(QLatin1Char('$'), 0, 0) : QString();
}

void removeScalaEndMarker(JavaLines& lines, std::size_t proxy) {
    const JavaLine& last = lines.back();
    if (last.depth == lines[proxy].depth + 1 &&
        (last.className == QLatin1String("scala.collection.generic.SerializeEnd$") ||
         last.className == QLatin1String("scala.collection.immutable.ListSerializeEnd$")))
        lines.pop_back();
}

// Removes the lines that belong to the proxy itself, and returns the class that it replaces. Returns an empty
// string if the object is not a known proxy.
QString unwrapScalaProxy(JavaLines& lines, std::size_t proxy) {
    const QString name = lines[proxy].className;
    // A singleton since Scala 2.13. Its only field is the singleton's class.
    if (name == QLatin1String("scala.runtime.ModuleSerializationProxy") && lines.size() == proxy + 2) {
        QString singleton = lines.back().className;
        if (!singleton.isEmpty()) lines.pop_back();
        return singleton;
    }
    // A list up to Scala 2.12: the elements and an end marker.
    if (name == QLatin1String("scala.collection.immutable.List$SerializationProxy")) {
        removeScalaEndMarker(lines, proxy);
        return QStringLiteral("scala.collection.immutable.List");
    }
    // A collection since Scala 2.13: a factory, the size as custom data, the elements, and an end marker if
    // the size is -1.
    if (name != QLatin1String("scala.collection.generic.DefaultSerializationProxy")) return {};
    removeScalaEndMarker(lines, proxy);
    const auto contents = lines.begin() + std::ptrdiff_t(proxy + 1);
    const auto size = std::find_if(contents, lines.end(), [depth = lines[proxy].depth](const JavaLine& line) {
        return line.isCustomData && line.depth == depth + 1;
    });
    if (size == lines.end()) return {};
    QString product = scalaFactoryProduct(lines, proxy, std::size_t(size - lines.begin()));
    if (product.endsWith(QLatin1Char('$'))) product.chop(1); // The factory is the class's companion object.
    lines.erase(product.isEmpty() ? size : contents, size + 1);
    return product;
}

class Reader {
  public:
    explicit Reader(std::string_view bytes) : bytes_(bytes) {}

    JavaOutline run() {
        JavaOutline outline;
        try {
            if (!isJavaStream(bytes_))
                throw Stop{JavaText::tr("The value is not a Java serialization stream.")};
            at_ = kMagic.size();
            while (at_ < bytes_.size())
                content(0, {});
        } catch (const Stop& stop) {
            outline.problem = stop.why;
        }
        for (const JavaLine& line : lines_)
            outline.lines.push_back({line.depth, line.text});
        return outline;
    }

  private:
    struct Deeper { // counts how far the stream is nested
        explicit Deeper(Reader& reader) : depth(reader.nested_) {
            if (++depth > kOutlineDepth)
                throw Stop{QCoreApplication::translate("Java", "The value is nested too deeply.")};
        }
        ~Deeper() { --depth; }
        int& depth;
    };

    std::string_view take(std::size_t count) {
        if (bytes_.size() - at_ < count) throw Stop{viv::JavaText::tr("The data ends unexpectedly.")};
        at_ += count;
        return bytes_.substr(at_ - count, count);
    }
    template <class Integer>
    Integer number() {
        return zk::loadBigEndian<Integer>(take(sizeof(Integer)).data());
    }
    unsigned char byte() { return number<std::uint8_t>(); }
    QString utf() { return fromUtf8(take(number<std::uint16_t>())); }

    void say(int depth, const QString& text, const QString& className = {}) {
        if (lines_.size() >= kOutlineLines)
            throw Stop{JavaText::tr("The outline has reached its line limit.")};
        lines_.push_back({depth, text, className});
    }
    static QString labelled(const QString& label, const QString& text) {
        return label.isEmpty() ? text : QStringLiteral("%1 = %2").arg(label, text);
    }
    void remember(const QString& what, DescriptionPtr description = nullptr) {
        handles_.push_back({what, std::move(description)});
    }
    struct Handle {
        QString what;
        DescriptionPtr description;
        QString repeated = {}; // If it is not empty, a reference shows this text instead of pointing back.
    };
    const Handle& referred() {
        const std::int64_t index = std::int64_t(number<std::int32_t>()) - kFirstHandle;
        if (index < 0 || index >= std::int64_t(handles_.size()))
            throw Stop{JavaText::tr("The stream refers to an object that it does not contain.")};
        return handles_[std::size_t(index)];
    }

    void content(int depth, const QString& label) { content(byte(), depth, label); }

    void content(unsigned char tag, int depth, const QString& label) {
        const Deeper deeper(*this);
        switch (tag) {
        case Null: return say(depth, labelled(label, QStringLiteral("null")));
        case Reference: return reference(depth, label);
        case ClassDesc:
        case ProxyClassDesc:
            return say(depth, labelled(label, JavaText::tr("class %1").arg(description(tag)->name)));
        case Class: {
            const DescriptionPtr of = description();
            const QString name = of ? of->name : QString();
            remember(name);
            return say(depth, labelled(label, JavaText::tr("class %1").arg(name)), name);
        }
        case String: return string(utf(), depth, label);
        case LongString: {
            const auto length = number<std::uint64_t>();
            if (length > bytes_.size()) throw Stop{JavaText::tr("The data ends unexpectedly.")};
            return string(fromUtf8(take(std::size_t(length))), depth, label);
        }
        case Object: return object(depth, label);
        case Array: return array(depth, label);
        case Enum: return enumerator(depth, label);
        case BlockData: return block(byte(), depth, label);
        case BlockDataLong: {
            const auto length = number<std::int32_t>();
            if (length < 0) throw Stop{JavaText::tr("The stream contains a negative length.")};
            return block(std::size_t(length), depth, label);
        }
        case Reset: handles_.clear(); return;
        case Exception:
            throw Stop{
                JavaText::tr("The stream ends with an exception that was thrown during serialization.")};
        default: throw Stop{JavaText::tr("Unknown type code at byte %1.").arg(at_ - 1)};
        }
    }

    void reference(int depth, const QString& label) {
        const Handle& handle = referred();
        const QString text = handle.repeated.isEmpty() ? JavaText::tr("the same %1 as above").arg(handle.what)
                                                       : handle.repeated;
        say(depth, labelled(label, text), handle.what);
    }
    void string(const QString& text, int depth, const QString& label) {
        constexpr int kShown = 200;
        const QString quoted = QStringLiteral("\u201c%1\u201d")
                                   .arg(text.size() > kShown ? text.left(kShown) + QChar(0x2026) : text);
        handles_.push_back({QStringLiteral("String"), nullptr, quoted});
        say(depth, labelled(label, quoted));
    }
    void block(std::size_t length, int depth, const QString& label) {
        take(length);
        say(depth, labelled(label, JavaText::tr("%Ln bytes of custom data", nullptr, int(length))));
        lines_.back().isCustomData = true;
    }
    void enumerator(int depth, const QString& label) {
        const DescriptionPtr of = description();
        remember(of ? of->name : QString());
        say(depth, labelled(label, of ? of->name : QStringLiteral("null")));
        content(depth + 1, JavaText::tr("constant"));
    }

    DescriptionPtr description() { return description(byte()); }
    DescriptionPtr description(unsigned char tag) {
        const Deeper deeper(*this);
        if (tag == Null) return nullptr;
        if (tag == Reference) {
            const Handle& handle = referred();
            if (!handle.description)
                throw Stop{JavaText::tr("The stream contains an invalid class reference.")};
            return handle.description;
        }
        auto made = std::make_shared<Description>();
        if (tag == ProxyClassDesc) {
            made->name = JavaText::tr("proxy class");
            made->flags = Serializable;
            remember(made->name, made);
            const auto count = number<std::int32_t>();
            for (std::int32_t i = 0; i < count; ++i)
                utf();
        } else if (tag == ClassDesc) {
            made->name = utf();
            take(8); // the version of the class
            remember(made->name, made);
            made->flags = byte();
            const auto count = number<std::uint16_t>();
            for (int i = 0; i < count; ++i) {
                Field field{char(byte()), utf()};
                if (field.type == '[' || field.type == 'L') quietly([this] { content(0, {}); });
                made->fields.push_back(std::move(field));
            }
        } else
            throw Stop{JavaText::tr("Expected a class descriptor at byte %1.").arg(at_ - 1)};
        quietly([this] { annotation(0); });
        made->super = description();
        return made;
    }
    // Reads without saying anything.
    template <class Function>
    void quietly(Function read) {
        const std::size_t before = lines_.size();
        read();
        lines_.resize(before);
    }
    void annotation(int depth) {
        for (unsigned char tag = byte(); tag != EndBlockData; tag = byte())
            content(tag, depth, {});
    }

    void object(int depth, const QString& label) {
        const DescriptionPtr of = description();
        if (!of) throw Stop{JavaText::tr("An object has no class descriptor.")};
        const std::size_t line = lines_.size(), handle = handles_.size();
        remember(of->name);
        say(depth, labelled(label, of->name), of->name);
        std::vector<DescriptionPtr> chain; // its own class last
        for (DescriptionPtr each = of; each; each = each->super) {
            chain.insert(chain.begin(), each);
            if (chain.size() > std::size_t(kOutlineDepth))
                throw Stop{JavaText::tr("The value is nested too deeply.")};
        }
        for (const DescriptionPtr& each : chain) {
            if (each->flags & Externalizable) {
                if (!(each->flags & BlockDataFlag))
                    throw Stop{
                        JavaText::tr(
                            "%1 uses a custom serialization format that only the class itself can read.")
                            .arg(each->name)};
                annotation(depth + 1);
                continue;
            }
            for (const Field& field : each->fields)
                value(field.type, depth + 1, field.name);
            if (each->flags & WriteMethod) annotation(depth + 1);
        }
        const QString replaced = unwrapScalaProxy(lines_, line);
        if (replaced.isEmpty()) return;
        lines_[line] = {depth, labelled(label, replaced), replaced};
        if (handle >= handles_.size()) return; // The stream was reset inside the object.
        handles_[handle].what = replaced;
        if (lines_.size() == line + 1) handles_[handle].repeated = replaced;
    }
    void array(int depth, const QString& label) {
        const DescriptionPtr of = description();
        if (!of || of->name.size() < 2) throw Stop{JavaText::tr("An array has no class descriptor.")};
        remember(of->name);
        const auto count = number<std::int32_t>();
        if (count < 0) throw Stop{JavaText::tr("The stream contains a negative length.")};
        const char type = of->name.at(1).toLatin1();
        say(depth, labelled(label, JavaText::tr("%1 with %Ln elements", nullptr, count).arg(of->name)));
        for (std::int32_t i = 0; i < count; ++i) {
            const QString index = QString::number(i);
            if (i < kShownElements)
                value(type, depth + 1, index);
            else
                quietly([&] { value(type, depth + 1, index); });
        }
        if (count > kShownElements) say(depth + 1, JavaText::tr("and %1 more").arg(count - kShownElements));
    }

    void value(char type, int depth, const QString& label) {
        switch (type) {
        case 'B': return say(depth, labelled(label, QString::number(number<std::int8_t>())));
        case 'C': return say(depth, labelled(label, QChar(number<std::uint16_t>())));
        case 'D':
            return say(depth, labelled(label, QString::number(std::bit_cast<double>(number<std::uint64_t>()),
                                                              'g', 17)));
        case 'F':
            return say(depth,
                       labelled(label, QString::number(double(std::bit_cast<float>(number<std::uint32_t>())),
                                                       'g', 9)));
        case 'I': return say(depth, labelled(label, QString::number(number<std::int32_t>())));
        case 'J': return say(depth, labelled(label, QString::number(number<std::int64_t>())));
        case 'S': return say(depth, labelled(label, QString::number(number<std::int16_t>())));
        case 'Z':
            return say(depth, labelled(label, byte() ? QStringLiteral("true") : QStringLiteral("false")));
        case '[':
        case 'L': return content(depth, label);
        default: throw Stop{JavaText::tr("Unknown field type “%1”.").arg(QLatin1Char(type))};
        }
    }

    const std::string_view bytes_;
    std::size_t at_ = 0;
    int nested_ = 0;
    std::vector<Handle> handles_;
    JavaLines lines_;
};

} // namespace

bool isJavaStream(std::string_view bytes) {
    return bytes.size() > kMagic.size() && bytes.starts_with(kMagic);
}

JavaOutline outlineOf(std::string_view bytes) {
    return Reader(bytes).run();
}

QString outlineText(std::string_view bytes) {
    const JavaOutline outline = outlineOf(bytes);
    QString text;
    for (const OutlineLine& line : outline.lines)
        text += QString(line.depth * 2, QLatin1Char(' ')) + line.text + QLatin1Char('\n');
    if (!outline.problem.isEmpty())
        text += QCoreApplication::translate("Value", "\nThe rest of the value cannot be shown. %1")
                    .arg(outline.problem);
    return text;
}

} // namespace viv
