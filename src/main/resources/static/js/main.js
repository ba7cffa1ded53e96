// Brings the page to life. Without this file everything still works, by forms and reloads.
import { follow } from "./stream.js";
import { startForms } from "./forms.js";
import { startConsole } from "./console.js";
import { startKeyboard } from "./keyboard.js";
import { startFirstSteps } from "./first-steps.js";
import { startTheme } from "./theme.js";
import { startRing } from "./ring.js";
import { liveQuery, startTable } from "./table.js";
import { startRequests } from "./requests.js";
import { startTrace } from "./trace.js";
import { startParts } from "./parts.js";
import { startTimeline } from "./timeline.js";
import { startCharts } from "./charts.js";

startTheme();
startFirstSteps();
startForms();
startConsole();
startKeyboard();
startRing();
startTable();
startRequests();
startTrace();
startParts();
startTimeline();
startCharts();
follow(liveQuery());
