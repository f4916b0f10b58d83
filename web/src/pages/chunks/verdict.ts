// Bundles the modules that show and save an audit's verdict into one chunk: see "The build" in web/README.md.
import "../proposal/audit/report/report-button";
import "../proposal/audit/verdict";
