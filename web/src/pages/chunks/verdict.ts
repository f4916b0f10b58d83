// Keeps the modules that show a verdict and save it in one file: see "The build" in web/README.md.
import "../proposal/audit/report/report-button";
import "../proposal/audit/verdict";
