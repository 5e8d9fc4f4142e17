fencelabQuiz.startCodeBlocks();
