/** How a simulated user's request failed. `error` is a status of 400 or more; `wrong page` lacks the expected text. */
export type TrafficFailure = 'refused' | 'timed out' | 'certificate' | 'error' | 'wrong page';
