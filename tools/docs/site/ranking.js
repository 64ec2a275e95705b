// Orders the results of a search. The build puts this file at the start of the theme's search worker.
// The theme only adds up the scores of single words, so one rare word in a heading outweighs a section that has them all.
// Here, the sections with all words come first. Among equals, the section wins that has the words in its most prominent
// places, because a word somewhere in the text is often there by chance.
"use strict";
(() => {
  const ALL_WORDS = 10; // more than the sum of the other parts
  const IN_HEADING = 1; // the weight that search.py gives to a word of the heading
  const IN_TEXT = 0.25;
  const IN_LONG_TEXT = 0.12;
  const PREFIX = 0.6; // "open" also finds "OpenShift"
  const HEADING_SHARE = 0.15;
  const THEME_SCORE = 0.02; // includes the weights of pages and sections

  const average = (numbers) => numbers.reduce((sum, number) => sum + number, 0) / (numbers.length || 1);

  // `terms` says for each word of the query whether the section has it. search.py adds `mainWords` and `isLong`.
  const prominence = (section, word) => {
    if (!section.terms[word]) {
      return 0;
    }
    const matches = Object.entries(section.mainWords).filter(([candidate]) => candidate.startsWith(word));
    const weights = matches.map(([candidate, weight]) => (candidate === word ? weight : weight * PREFIX));
    return Math.max(section.isLong ? IN_LONG_TEXT : IN_TEXT, ...weights);
  };

  // A heading that says little more than the query is about the general case.
  const headingShare = (section, words) => {
    const heading = Object.keys(section.mainWords).filter((word) => section.mainWords[word] === IN_HEADING);
    return average(heading.map((word) => (words.includes(word) ? 1 : 0)));
  };

  const scoreOf = (section, words) => {
    const prominences = words.map((word) => prominence(section, word));
    const hasAllWords = prominences.every((value) => value > IN_LONG_TEXT);
    return (
      (hasAllWords ? ALL_WORDS : 0) +
      average(prominences) +
      HEADING_SHARE * headingShare(section, words) +
      THEME_SCORE * Math.log(1 + section.score)
    );
  };

  // The theme reads punctuation as operators. It would refuse "--dry-run", and lose a word of "pending-upgrade".
  self.addEventListener("message", ({ data: request }) => {
    if (typeof request.data === "string") {
      request.data = request.data.replace(/[^\p{L}\p{N}]+/gu, " ").trim();
    }
  });

  const send = self.postMessage.bind(self);
  self.postMessage = (message) => {
    const pages = message.data?.items ?? []; // each page is a list of its sections
    const found = pages.flat().flatMap(({ terms }) => Object.keys(terms).filter((word) => terms[word]));
    const words = [...new Set(found)]; // without the words that the manual does not have
    for (const sections of pages) {
      for (const section of sections) {
        section.score = scoreOf(section, words);
      }
      sections.sort((a, b) => b.score - a.score);
    }
    pages.sort((a, b) => b[0].score - a[0].score);
    send(message);
  };
})();
