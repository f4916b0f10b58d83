// Shared by the k6 scripts: reads the job file of the load lab, starts requests at the job's rates without waiting for earlier responses,
// and writes a line for each request. ./dao perf run --tool k6 starts the scripts; to start one directly, set JOB=<file>.
import http from 'k6/http';
import {SharedArray} from 'k6/data';
import requests from '../lib/requests.js';

const LEAST_CALLERS = 200;
const LATE = '5s';

const file = __ENV.JOB;
// Shared by all callers, because there are many voters and proposals.
const voters = new SharedArray('voters', () => JSON.parse(open(file)).voters);
const proposals = new SharedArray('proposals', () => JSON.parse(open(file)).proposals);
const cookies = new SharedArray('cookies', () => (JSON.parse(open(file)).visit || {cookies: []}).cookies);
const {voters: _v, proposals: _p, ...plain} = JSON.parse(open(file));

export const job = Object.assign(plain, {voters, proposals, visit: {...plain.visit, cookies}});

export function testOptions() {
    return {
        scenarios: {
            [`${job.type}_${job.scenario}`]: {
                executor: 'ramping-arrival-rate',
                startRate: job.phases[0].from,
                timeUnit: '1s',
                // k6 drops requests without a free caller, so there must be enough for a pause of the machine.
                preAllocatedVUs: Math.max(job.callers, LEAST_CALLERS),
                maxVUs: Math.max(2 * job.callers, LEAST_CALLERS),
                gracefulStop: '20s',
                stages: [
                    ...job.phases.map((phase) => ({duration: `${phase.seconds}s`, target: phase.to})),
                    // Extra time for late requests, because k6 starts none after the last stage.
                    {duration: '0s', target: 0},
                    {duration: LATE, target: 0},
                ],
            },
        },
        noConnectionReuse: false,
        discardResponseBodies: false,
        summaryTrendStats: ['med', 'p(95)', 'p(99)', 'max'],
        systemTags: ['status', 'method', 'name', 'scenario', 'expected_response'],
    };
}

// Sends a request and writes its line; idOf reads the id from a successful response.
export function send(request, idOf) {
    const sentAt = Date.now();
    const response = http.request(request.method, job.gateway + request.path, request.body, {
        headers: request.headers,
        tags: {name: request.step},
        timeout: '15s',
        responseCallback: http.expectedStatuses({min: 200, max: 304}),
    });
    const micros = (response.timings.blocked + response.timings.duration) * 1000;
    const succeeded = response.status >= 200 && response.status < 300;
    console.log(requests.line(request, sentAt, micros, response.status, succeeded && idOf ? idOf(response.json()) : null));
    return response;
}
