// Ranks the sections that have all words of a query first. The build appends this file to the theme's search worker.
// The theme only adds up the scores of single words, so one rare word in a heading outweighs a section that has them all.
(() => {
  const TIER = 1e6; // more than any score of the theme
  const PENALTY = 3; // for each word that a section lacks

  // `terms` says for each word of the query whether the section has it. search.py adds `page`, `keywords` and `isLong`.
  const missingWords = (section) => Object.values(section.terms).filter((found) => !found).length;

  const tierOf = (section) => {
    const words = Object.keys(section.terms);
    if (words.length === 0 || missingWords(section) > 0) {
      return 0;
    }
    const heading = `${section.title} ${section.page} ${section.keywords}`.replace(/<.*?>/g, "").toLowerCase();
    const headingWords = heading.split(/[^\p{L}\p{N}]+/u);
    if (words.every((word) => headingWords.some((candidate) => candidate.startsWith(word)))) {
      return 2;
    }
    return section.isLong ? 0 : 1;
  };

  const send = self.postMessage.bind(self);
  self.postMessage = (message) => {
    const pages = message.data?.items ?? []; // each page is a list of its sections
    for (const sections of pages) {
      for (const section of sections) {
        section.score = TIER * tierOf(section) + section.score / PENALTY ** missingWords(section);
      }
      sections.sort((a, b) => b.score - a.score);
    }
    pages.sort((a, b) => b[0].score - a[0].score);
    send(message);
  };
})();
