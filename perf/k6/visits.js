// Signed-in people open one page after the other with the requests of ../visits/today.json, and vote on every fourth. k6 has no
// streams, so they read tally and status instead, as the web app does behind a proxy without streams.
import exec from 'k6/execution';
import http from 'k6/http';
import requests from '../lib/requests.js';
import {job, send, testOptions} from './lab.js';

export const options = testOptions();

const SCRIPT = JSON.parse(open('../visits/today.json'));
const PAGES = ['start', 'space', 'proposal', 'result'];
const VOTES_PER_COMMENT = 25;

export default function () {
    const n = exec.scenario.iterationInTest;
    const person = n % job.voters.length;
    const turn = Math.floor(n / job.voters.length);
    const round = Math.floor(turn / PAGES.length);
    const page = PAGES[(turn + person) % PAGES.length];
    const visit = {person, isNewTab: round === 0, proposal: page === 'result' ? job.visit.decided : job.proposals[round % job.proposals.length]};
    take('page', SCRIPT[page], visit);
    if (page === 'proposal') {
        // Its ballot is compared with the database afterwards.
        send(requests.vote(job, round * job.voters.length + person));
        if (Math.random() * VOTES_PER_COMMENT < 1) {
            take('comment', SCRIPT.comment, visit);
        }
    }
}

// Sends wave after wave, and writes one line for all of them, with the first status that is no success.
function take(step, waves, visit) {
    const began = Date.now();
    const statuses = waves
        .map((wave) => wave.filter((line) => !line.startsWith(visit.isNewTab ? 'later ' : 'once ')))
        .filter((wave) => wave.length > 0)
        .map((wave) => wave.flatMap(withoutStream))
        .flatMap((wave) => http.batch(wave.map((line) => request(line, visit))).map((response) => response.status));
    const status = statuses.find((one) => one < 200 || one > 299);
    const line = {step, id: '-', key: '-', content: '-'};
    console.log(requests.line(line, began, (Date.now() - began) * 1000, status === undefined ? 200 : status, null));
}

function withoutStream(line) {
    const stream = /\/stream(\?.*)?$/;
    return stream.test(line) ? ['/tally', '/ballot/status'].map((end) => line.replace(stream, end)) : [line];
}

function request(line, {person, proposal}) {
    const [method, template] = line.replace(/^(once|later) /, '').split(' ');
    const ids = (count, idOf) => Array.from({length: count}, (_, i) => `id=${idOf(i)}`).join('&');
    const values = {
        space: () => job.space,
        slug: () => job.visit.slug,
        proposal: () => proposal,
        votes: () => ids(Math.min(20, job.proposals.length), (i) => job.proposals[i]),
    };
    const isRefresh = template.endsWith('/refresh');
    const headers = isRefresh
        ? {Cookie: job.visit.cookies[person], 'Sec-Fetch-Site': 'same-origin'}
        : {Authorization: `Bearer ${job.voters[person].token}`, 'Content-Type': 'application/json'};
    return {
        method,
        url: job.gateway + template.replace(/\{(\w+)\}/g, (_, name) => values[name]()),
        body: method === 'GET' || isRefresh ? null : JSON.stringify({body: 'A comment of the load lab.'}),
        params: {headers, tags: {name: template}, timeout: '15s'},
    };
}
