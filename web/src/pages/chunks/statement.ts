// Bundles the modules that format the numbers of an audit into one chunk: see "The build" in web/README.md.
import "../proposal/audit/statement-view";
