/* Beginnings of a member's own errors, by which the proxy recognizes them. Clients of earlier releases match them too. */

export const NOT_SERVING_YET = 'this member does not serve clients yet';
export const AT_MEMORY_BUDGET = 'the member is at its memory budget';
