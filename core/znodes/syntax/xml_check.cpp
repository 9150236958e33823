#include "syntax/xml_check.h"

#include <expat.h>

#include <memory>

namespace zk::syntax {
namespace {

struct XmlNesting {
    XML_Parser parser;
    int depth = 0;
};

void enterElement(void* nesting, const XML_Char*, const XML_Char**) {
    auto& [parser, depth] = *static_cast<XmlNesting*>(nesting);
    if (++depth > kDeepest) XML_StopParser(parser, XML_FALSE);
}

void leaveElement(void* nesting, const XML_Char*) {
    --static_cast<XmlNesting*>(nesting)->depth;
}

Sentence messageOfXmlError(XML_Error error) {
    switch (error) {
    case XML_ERROR_INVALID_TOKEN:
        return Core::tr("This character is not allowed here. In a value, write & as &amp; and < as &lt;.");
    case XML_ERROR_NO_ELEMENTS:
    case XML_ERROR_UNCLOSED_TOKEN: return Core::tr("The text ends before the root element is complete.");
    case XML_ERROR_TAG_MISMATCH: return Core::tr("The closing tag does not match the opening tag.");
    case XML_ERROR_DUPLICATE_ATTRIBUTE: return Core::tr("This attribute appears twice.");
    case XML_ERROR_JUNK_AFTER_DOC_ELEMENT: return Core::tr("Unexpected text after the end of the value.");
    case XML_ERROR_ABORTED: return Core::tr("The value is nested too deeply.");
    default: return Core::tr("The parser reports: %1.", std::string(XML_ErrorString(error)));
    }
}

// Returns the byte offset of the parser's error, or 0 if it is unknown.
std::size_t errorOffsetOf(XML_Parser parser) {
#if XML_MAJOR_VERSION > 2 || XML_MINOR_VERSION >= 9
    const auto offset = XML_GetCurrentByteIndex64(parser);
#else
    const auto offset = XML_GetCurrentByteIndex(parser);
#endif
    return offset < 0 ? 0 : static_cast<std::size_t>(offset);
}

} // namespace

std::vector<Fault> faultsOfXml(std::string_view text) {
    const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreateNS("UTF-8", '\n'),
                                                                         XML_ParserFree);
    if (!parser) throw std::bad_alloc();

    XmlNesting nesting{parser.get()};
    XML_SetUserData(parser.get(), &nesting);
    XML_SetElementHandler(parser.get(), enterElement, leaveElement);
    if (XML_Parse(parser.get(), text.data(), static_cast<int>(text.size()), XML_TRUE) == XML_STATUS_OK)
        return {};

    return {faultAt(text, errorOffsetOf(parser.get()), messageOfXmlError(XML_GetErrorCode(parser.get())))};
}

std::string_view declaredEncodingOf(std::string_view text) {
    if (!text.starts_with("<?xml")) return {};

    const std::string_view declaration = text.substr(0, text.find("?>"));
    const std::size_t quote = declaration.find_first_of("\"'", declaration.find("encoding"));
    if (quote == std::string_view::npos) return {};

    const std::string_view rest = declaration.substr(quote + 1);
    return rest.substr(0, rest.find(declaration[quote]));
}

} // namespace zk::syntax
