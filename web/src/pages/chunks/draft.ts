// Bundles the modules that store and validate a draft into one chunk: see "The build" in web/README.md.
import "../write/draft/draft-values";
import "../write/draft/rescaled";
import "../write/publish/electorate-rules";
import "../write/time/duration";
import "../write/validation";
import "../write/vote/vote-values";
