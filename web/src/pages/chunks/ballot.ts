// Bundles the modules that show and send a ballot into one chunk: see "The build" in web/README.md.
import "../../ballots/candidate-row";
import "../../ballots/choice-summary";
import "../proposal/vote/cast/send-ballot";
import "../proposal/vote/option-list";
import "../proposal/vote/stored-ballot";
