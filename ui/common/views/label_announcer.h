// Makes screen readers speak the labels that report errors and warnings. makeProblemText() and
// markAsProblem() do this for every label that they style. GUI thread only.
#pragma once

class QLabel;

namespace viv {

// Sets whether the label's text is announced when the label appears and when the text changes.
void setAnnounced(QLabel& label, bool isAnnounced);

} // namespace viv
