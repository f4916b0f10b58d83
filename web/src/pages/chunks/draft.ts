// Keeps the modules that hold and check the values of a draft in one file: see "The build" in web/README.md.
import "../write/draft/draft-values";
import "../write/draft/rescaled";
import "../write/publish/electorate-rules";
import "../write/time/duration";
import "../write/validation";
import "../write/vote/vote-values";
